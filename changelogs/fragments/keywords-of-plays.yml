---
bugfixes:
  - aether_roll - between two hosts, demand every member that was healthy in the plan. A restart handler
    of the play could cost the majority.
  - aether_roll, aether_plan - follow ``order`` and ``when``, also in a play for ``all``, and work in a
    loop of ``include_role``. ``ignore_errors`` no longer switches their checks off.
  - aether_roll, aether_plan - refuse keywords and options that cannot work before the lock is taken, such as
    ``check_mode``, ``delegate_to``, a shuffled order, or a later batch of several hosts.
  - aether_roll - ``aether_window`` works with the strategies ``free`` and ``host_pinned``.
  - aether_roll, site - succeed with a warning if ``--limit`` leaves out a member that is down.
  - aether_install - accept the parameter ``aether_keep_releases`` beside ``aether_plan`` again.
  - The ``aether_instance`` of an earlier role or playbook no longer decides which ports a module asks.
