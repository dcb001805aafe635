---
bugfixes:
  - aether_monitoring - ``add_node``, ``remove_node`` and ``replace_node`` no longer raise critical alerts. The exporter takes the members from
    their peer lists, and the addresses of new members from the keepers. Run ``keeper`` and ``monitoring`` once after this upgrade.
minor_changes:
  - aether_monitoring - the new metric ``aether_member_unasked`` is 1 for a member that counts as up only because the others are connected to it.
  - aether_lock - the new option ``leaving`` names the members that a run removes or replaces, so that their stop raises no alert.
