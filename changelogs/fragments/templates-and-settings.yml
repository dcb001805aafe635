---
minor_changes:
  - The systemd units and the alert rules are templates in the roles ``aether_service``, ``aether_keeper`` and
    ``aether_monitoring``. No node restarts for this.
bugfixes:
  - The collection works without its folder ``docs``, which distributions remove from their packages.
