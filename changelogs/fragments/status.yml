---
minor_changes:
  - aether_info - ``document.metrics`` lists only the members that answer.
bugfixes:
  - A state is no longer saved without its paused tasks if the members fail to list the scheduled tasks.
removed_features:
  - >-
    The code ``connected_stranger``. On Aether 1.0.0-rc4, a node without a seat is no peer of the
    members, and one with a seat is reported as ``not_in_inventory``.
