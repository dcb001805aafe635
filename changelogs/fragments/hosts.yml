removed_features:
  - >-
    The error code ``gossip_port_taken``. A node whose gossip port is taken ends, and ``exited``
    names that cause.
  - >-
    The error code ``config_dropped``. A placeholder in the sections ``database`` and ``scheduling``
    of ``aether_config`` is refused before a node starts, like any other.
  - >-
    A new node's repository is no longer linked with ``~/.m2/repository`` of its user. Existing
    links keep working.
