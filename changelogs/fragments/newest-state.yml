---
bugfixes:
  - >-
    ``recover`` onto hosts that were removed earlier restored an older application, and succeeded. It
    now restores the newest state, or lists the candidates before any node stops.
  - >-
    After an empty start, ``restore_state`` chose the empty state, and a keeper could delete the only
    good one. A lost state now stays until you restore it, or discard it with
    ``aether_state_discard``. ``status`` prints both commands.
  - >-
    ``site`` succeeded although it had started an empty cluster beside a saved state. It now fails
    with ``lost_state``, and prints the commands.
  - >-
    After an interrupted ``recover``, the messages advised ``full_restart``, which left the cluster
    empty. They now name the interrupted playbook, and ``full_restart`` finishes a recovery, too.
  - >-
    ``save_state`` refuses a cluster that is empty because it has lost its state, and warns of counts
    that a drain has lowered.
  - >-
    Keepers no longer save the intermediate instance counts of a playbook, which pushed out older
    states. They also no longer take a resize for a new start of the cluster.
  - >-
    ``recover`` ends with the counts of ``aether_slice_instances``, and makes the survivors of a large
    cluster notice each lost member.
