---
minor_changes:
  - >-
    uninstall - if a second node reads the JARs of the first through a link that version 0.7.0 has
    made, that folder stays, like any other shared one. It is no longer copied.
bugfixes:
  - >-
    A ``minAvailable`` of your blueprint is no longer taken for a default, and lowered, because it
    stands in the line before ``instances``.
