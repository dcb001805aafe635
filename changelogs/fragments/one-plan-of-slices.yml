minor_changes:
  - aether_deploy, aether_blueprint, aether_state - check mode lists in ``actions`` every write that the run would begin with, also the one before a deletion.
  - scale_slices - when a stale entry keeps an instance from starting, the error names its member.
bugfixes:
  - scale_slices - a blueprint that the product removes during a scale-down is applied again. The play waited for 60 s, and failed.
  - aether_routes - the next play restores a minimum that an interrupted repair has lowered.
  - restore_state - scaling down a slice that the cluster has added as a dependency keeps routes and subscriptions.
  - deploy - a failed version that stays is reported with the one reason that applies.
