---
minor_changes:
  - The manual's page of variables is grouped by topic, and begins with the twelve variables that most people need.
