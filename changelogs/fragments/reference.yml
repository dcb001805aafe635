---
minor_changes:
  - The manual's page of variables is grouped by topic, and begins with the twelve variables that most people need.
  - The documentation of the main modules begins with their common use, and links to related modules.
bugfixes:
  - The reference pages of the built manual no longer show a red error box above their content.
