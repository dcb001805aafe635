---
minor_changes:
  - >-
    ``deploy`` and ``scale_slices`` warn if a slice takes a route of another slice, because only one
    of them answers. ``status`` reports such a route, too.
bugfixes:
  - >-
    ``restore_state`` and ``switchover`` name the versions of the slices that they restore, and
    ``scale_slices`` names a blueprint as its file does. They showed the id of the first deployment,
    whose version may be long gone.
