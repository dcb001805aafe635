minor_changes:
  - Entries of ``aether_api_keys`` take ``app_roles``, which open routes with ``role:NAME``.
  - deploy - ``aether_deploy_allow`` turns a refusal that is only a prediction into a warning.
  - deploy - announces the outage where no copy of the previous version serves.
bugfixes:
  - deploy - on 1.0.0-rc4, accepts applications with databases, topics and public routes, reads the
    port on the hosts, sets the blueprint's numbers after scaling, and waits for retried failures.
  - On 1.0.0-rc4, status, saved states and deploy notice what the cluster has rolled back or removed.
  - deploy - refuses a slice with interceptors on the April candidate, which cannot start it.
  - deploy - waits for active instances also if the autoscaler changes their number meanwhile.
