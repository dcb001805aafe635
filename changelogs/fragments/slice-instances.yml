---
minor_changes:
  - The variable ``aether_slice_instances`` lets instance counts follow the members, such as ``80%``. ``add_node``, ``site`` and the roles raise
    to it, ``remove_node`` lowers first, ``deploy``, ``switchover`` and ``scale_slices`` use it, and ``status`` reports fewer instances.
  - aether_blueprint, aether_deploy, aether_info, aether_plan_info - the new option ``slice_instances`` takes the same values.
  - deploy, switchover - warn before a blueprint lowers an instance count.
bugfixes:
  - aether_drain - only the blueprint's own minimum limits ``make_room``. It also works after the autoscaler has raised a count, and while
    other members are drained.
  - restore_state - a minimum that the autoscaler has raised no longer fails the restore of a lower count.
  - scale_slices - an outdated note of extra instances no longer undoes a higher count.
