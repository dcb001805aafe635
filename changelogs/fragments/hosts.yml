---
bugfixes:
  - >-
    ``deploy``, ``restore_state``, ``aether_artifact`` and ``aether_blueprint`` install nothing
    while the cluster has members that the inventory does not list.
  - The plays work with a login shell that prints text, and with ``hostvars`` in connection variables.
  - >-
    JARs move by Ansible's file transfer, with progress. Large ones no longer slow down
    ``save_state`` out of proportion, or fill a keeper's memory.
  - On a controller without ``/proc``, the lock is not released while a task still runs.
minor_changes:
  - A play stops before any change if ansible-core lacks an internal function that it needs.
