---
minor_changes:
  - The manual is grouped by task, and has a production checklist and one page on backup and recovery.
  - deploy - ``aether_jars`` may name the root of a multi-module Maven project.
