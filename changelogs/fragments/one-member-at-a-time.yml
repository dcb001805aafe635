bugfixes:
  - aether_node - in a play without ``serial``, for example as a handler, all members restarted at the same time.
    Now they take turns, and after a member that does not come back no other stops.
  - aether_drain - the hosts of a play take turns, so each check sees the drains before it. With ``poll=0`` that is
    impossible, so a drain on several hosts or in a loop is refused.
  - aether_blueprint - without ``run_once``, the hosts of a play take turns, so only the first one sends the change.
  - aether_node - the task keyword ``timeout`` no longer ends a task between the stop of the leader and its start.
  - aether_reboot - the role checks the quorum before it reboots a running member, and waits until that is back.
    It refuses to reboot several running members at once.
