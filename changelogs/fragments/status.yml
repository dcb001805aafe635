---
minor_changes:
  - aether_info - ``document.metrics`` lists only the members that answer.
bugfixes:
  - A state is no longer saved without its paused tasks if the members fail to list the scheduled tasks.
