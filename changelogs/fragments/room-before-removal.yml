minor_changes:
  - remove_node - with ``aether_graceful``, the playbook lowers the instance counts for all its drains before the first step, and the plan shows these counts.
    It used to postpone that, so the last member could stop without a drain. If routes forbid the lower counts and no instance can move,
    the playbook restores the counts and ends
    with ``routes_at_risk`` before any member stops. Set ``aether_allow_lost_routes=true`` to remove the members all the same.
  - The last lines of a change name each member that stopped without a complete drain, and each subscription that was repaired.
bugfixes:
  - With ``aether_graceful`` and no instance to spare, a member stays in the load balancer until its busiest slices have their replacements.
    This includes the members that ``remove_node`` removes. Their instances could be idle while the others were overloaded.
  - remove_node - a removal that would leave only one member in a load balancer is refused before the first step instead of at the last one.
    The message names the members to add.
  - The line ``Changed`` at the end of a run names only the steps that were done.
  - Progress lines name the instance counts that were reached, and the member that a task waits for to go on duty.
