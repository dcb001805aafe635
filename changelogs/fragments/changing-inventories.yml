---
minor_changes:
  - >-
    remove_node, full_restart, recover - with ``aether_remove_dead``, an id from the members' peer
    lists is enough. The inventory need not list the dead host.
  - >-
    status - advises ``replace_node`` when a member is gone and the inventory has a new host, and
    says when that host needs ``aether_node_id``. The advised ``remove_node`` has
    ``aether_remove_dead``, and is advised only for members that do not run.
  - >-
    remove_node - the last lines name the hosts to take out of the inventory.
bugfixes:
  - >-
    With an inventory that lacks running members, ``status`` and the refusals first say that it may
    be outdated. They no longer report a lost majority or another cluster, and no longer advise
    ``recover``. A quorum check that lacks the leader's answer has the code
    ``unconfirmed_majority``.
  - >-
    A dry run that has steps ends with what it would do. That of a removal no longer reports the
    members that are to leave as missing in the inventory.
  - >-
    keeper - a keeper that does not know the leader no longer takes the majority for lost and
    restarts its healthy node. The playbook refuses an inventory that lacks members.
