minor_changes:
  - >-
    ``aether_plan_info``, ``aether_node``, ``aether_quorum_check`` and ``aether_drain`` know Aether 1.0.0-rc4. A member is
    replaced under a fresh id, and a drain cannot be undone there. This is built from its sources, not yet run on a real node.
