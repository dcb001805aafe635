---
major_changes:
  - Entities, streams and durable topics outlast the cluster. The keepers archive them, and a new cluster starts with
    them, after a power cut or a lost majority by itself, and in ``full_restart``, ``upgrade``, ``recover`` and ``site``.
    These playbooks need ``aether_allow_data_loss`` only for what is really lost.
  - The playbook ``save_state`` and the off-site copy include that data, and ``restore_state`` brings it back with a
    full restart.
breaking_changes:
  - Run ``rolling_restart`` once, because the nodes get Aether's ``[backup]`` and the umask 0027. Until then, their data is
    not archived.
  - A full restart no longer empties entities, streams and topics, also with ``aether_allow_data_loss``. To start empty,
    run ``uninstall`` first.
  - A new cluster needs ``aether_allow_data_loss`` if a slice has a content store or distributed idempotency records.
    They were lost without a word.
  - In a cluster with data, the command in ``aether_state_copy`` runs every 20 seconds, and gets a temporary folder with the
    name of the state. Make sure that it can replace an earlier copy.
