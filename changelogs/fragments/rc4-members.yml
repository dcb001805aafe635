---
major_changes:
  - On Aether 1.0.0-rc4, ``add_node``, ``remove_node``, ``replace_node``, ``rolling_restart`` and
    ``rolling_reboot`` change the members while the cluster runs, and keep its entities, streams and
    durable topics. For that, each node gets an admission adapter, which uses a hook that Aether means
    for its own tests.
  - On Aether 1.0.0-rc4, a node returns by itself after a crash or a reboot. A cluster that has halted
    forms again by itself if all its hosts are up, and its applications have no such data.
minor_changes:
  - On Aether 1.0.0-rc4, ``rehearse`` tries the admission adapter, a growth, a restart, a removal and the
    copies of a stream.
  - On Aether 1.0.0-rc4, a play with the role ``aether_roll`` forms, grows and restarts a cluster.
  - aether_drain - on Aether 1.0.0-rc4, ``state=active`` starts a drained member again, and ``hold=false``
    and ``make_room=true`` are accepted.
  - aether_node - on Aether 1.0.0-rc4, it starts and restarts a member without a plan.
bugfixes:
  - On Aether 1.0.0-rc4, a restore failed if the autoscaler had lowered a slice to two instances. It now
    asks for three.
breaking_changes:
  - A cluster of Aether 1.0.0-rc4 that an earlier version has formed keeps running, but no member can
    join, restart or return. Convert it by one ``full_restart`` or one ``switchover``.
  - On Aether 1.0.0-rc4, the hosts' Java needs the module ``jdk.compiler``. If yours lacks it, install a
    JDK, and name its ``java`` in ``aether_java``.
  - On Aether 1.0.0-rc4, the section ``cloud`` and the key ``cluster.genesis_voters`` are refused. Remove
    them from ``aether_config``.
  - On Aether 1.0.0-rc4, the node's service is enabled and restarts by itself. Remove any timer that runs
    ``site`` to bring nodes back, because it would also start a member that you have drained.
  - aether_drain - on Aether 1.0.0-rc4, it needs the member's host in the inventory, and root there. Run
    it on the controller, without ``async``.
  - The variable ``aether_repeated_replacements`` is gone. Remove it from your inventory.
  - The codes ``one_replacement``, ``replacing``, ``idle_member`` and ``no_rolling_reboot`` are gone, and
    ``cannot_replace`` now means that the inventory has fewer hosts than the cluster has seats. Update the
    pipelines that match them.
