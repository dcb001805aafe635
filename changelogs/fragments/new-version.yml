---
minor_changes:
  - deploy, switchover, scale_slices - the plan names the routes and subscriptions that go or come with a new version.
  - deploy, scale_slices - the plan says which topics lose messages while their subscriber is replaced, and names ``switchover``.
  - aether_blueprint - the option ``allow`` turns predictions into warnings, as for ``aether_deploy``.
bugfixes:
  - deploy, switchover, scale_slices - a version that loses all routes is refused. ``aether_deploy_allow=no_routes`` overrides that.
  - >-
    deploy, switchover, scale_slices - a slice with a scheduled task is refused on the April builds, where it hangs at its start.
    ``aether_deploy_allow=scheduled_task`` overrides that.
