bugfixes:
  - With ``aether_purge`` in the inventory, a member that a play stopped for a repair lost its
    configuration and its JARs. Now only a node that leaves is purged.
