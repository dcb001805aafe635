---
minor_changes:
  - A graceful step ends when the load balancer uses the member again, and fails if its health checks stay away (``aether_balancer_checks``).
  - The canary of a graceful ``upgrade`` gets traffic during its trial, unless an after-hook is set.
  - A keeper takes its member out of the load balancer before it restarts the node, and does not restart it for a harmless stale entry.
bugfixes:
  - A member stays out of the load balancer during hooks and delays of more than 90 s.
  - The keeper answers 404 to unknown paths, so health checks must ask ``/ready``. Idle connections no longer block it.
  - The nginx example uses the member's cluster address, and fails if a running member is not listed.
