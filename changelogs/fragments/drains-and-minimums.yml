---
breaking_changes:
  - >-
    aether_drain - ``make_room`` no longer starts a second instance of a slice that has one, because such a
    slice may have to run only once. The task refuses before it changes anything. If the slice may run twice,
    set ``allow`` to ``[only_instance]``, or ``aether_drain_allow`` in a playbook.
minor_changes:
  - >-
    The last lines of a playbook name a slice with one instance that got a second one to keep its routes.
  - >-
    ``save_state`` also warns of lowered instance counts while you hold a drain.
bugfixes:
  - >-
    A slice's minimum falls right before each unload. Playbooks lowered all minimums first and then waited, so
    Aether's autoscaler could unload a subscriber, and messages were lost.
  - >-
    aether_drain - a failed drain removes the extra instances that it has started, or names those that stay. It
    advises ``rolling_restart`` only where the drain succeeds afterwards.
  - >-
    aether_drain - with ``lost_routes`` allowed, a route that only the drained member lacks is a warning. The
    task failed, although it had drained the member.
  - >-
    aether_drain - while another member is down, a refusal advises ``site`` instead of a new node, and offers
    ``make_room`` only where that makes room. ``state=active`` no longer fails because a restored count
    includes the member that is down.
  - >-
    ``status`` prints the task that ends a drain, and names the counts that the drain has lowered. It advised
    a restart of all members.
  - >-
    A keeper tries again if it could not restore the counts or minimums after a drain.
  - >-
    ``remove_node`` continues if the drain of a leaving member before its first step fails. If it cannot make
    room, it names the counts to lower.
  - >-
    aether_node - while another member is out of sync, the refusal of a task without a plan advises ``site``.
    Repeating the task did not help.
