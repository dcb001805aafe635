---
bugfixes:
  - >-
    ``deploy``, ``restore_state``, ``aether_artifact`` and ``aether_blueprint`` install nothing
    while the cluster has members that the inventory does not list.
