minor_changes:
  - Routes are part of health. ``status`` names lost routes, ``verify`` fails on them, and ``site``, the keepers and the new module
    ``aether_routes`` repair them. The exporter has ``aether_slice_lost_routes``, with the alert ``AetherRoutesLost``.
bugfixes:
  - Scaling down, ``undeploy``, ``deploy``, ``restore_state`` and drains no longer leave other slices without routes. They may move or add
    instances for that. A count that cannot be lowered safely needs ``aether_graceful`` or ``aether_allow_lost_routes``.
  - deploy - if replacing a version would cost other slices their routes, the previous version is first scaled down, at most to its minimum.
  - Plays restart a member for a stale entry only if a slice lacks an instance, and no longer restart the same member again and again.
  - With ``aether_graceful``, a member that restarts for a stale entry leaves the load balancer first.
  - A blueprint whose slices run is applied twice, so that the product does not remove it after a later failure of one instance.
  - undeploy - also removes slices that the autoscaler has changed.
  - The keeper's ``/ready`` fails on a member that lacks any route that the others know.
