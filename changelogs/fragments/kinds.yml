---
minor_changes:
  - The play ``uninstall`` removes a cluster from its hosts. Saved states stay unless ``aether_remove_states`` is set.
  - With ``aether_purge``, drop-ins and files of others stay on the host.
