removed_features:
  - >-
    The error code ``gossip_port_taken``. A node whose gossip port is taken ends, and ``exited``
    names that cause.
