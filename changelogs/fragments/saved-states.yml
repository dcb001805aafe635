removed_features:
  - The error code ``node_override``. Aether 1.0.0-rc4 shows only the leader's configuration
    overrides, so a saved state has none for a single node. A restore still names those of an older state.
