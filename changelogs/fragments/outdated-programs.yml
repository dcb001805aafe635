---
minor_changes:
  - >-
    aether_service - ``files[].exclusive`` removes the Python files that an archive no longer has.
    ``site`` uses it for the keepers and the exporter, so no file of an earlier release stays there.
