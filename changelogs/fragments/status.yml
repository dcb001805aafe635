---
minor_changes:
  - aether_info - ``document.metrics`` lists only the members that answer.
