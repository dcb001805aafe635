---
minor_changes:
  - aether_blueprint, aether_drain, aether_node, aether_quorum_check - the documentation begins with the
    common case, and marks the options that only the collection sets or that have no effect.
