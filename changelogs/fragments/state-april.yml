removed_features:
  - "The keepers' repairs and restarts of their nodes, which only the April builds needed."
  - "The option ``allow_open_routes`` of ``aether_state``."
breaking_changes:
  - >-
    A restore of a state that was saved from the April builds brings back only its thresholds,
    logging levels and configuration overrides. It warns, and names the applications that must be
    rebuilt.
  - >-
    ``switchover`` refuses a source or a target with an unsupported Aether version, also if its
    nodes are stopped. Run ``uninstall`` for a target that still has an April build.
