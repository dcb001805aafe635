---
minor_changes:
  - status, aether_info - with ``aether_check_path`` (option ``check_path``), ask the application on each member, and name its error.
    A port that cannot be reached is reported as not checked.
  - aether_monitoring - with ``aether_check_path``, the exporter asks the application on each member at each scrape, and
    ``AetherApplicationFailing`` fires when it fails.
