---
minor_changes:
  - On Aether 1.0.0-rc4, health includes the copies of entities, streams and durable topics.
    ``status`` names each partition that is not served or lacks a copy, the end of a change waits for
    all copies, and ``site`` restarts a member whose copy is damaged.
  - aether_quorum_check - ``require=complete`` and ``without`` also check these copies.
  - The exporter has the metrics ``aether_cluster_data_whole`` and ``aether_data_finding``, and there is
    the alert ``AetherCopiesMissing``.
breaking_changes:
  - On Aether 1.0.0-rc4, a full restart, an upgrade, a switchover and a new forming refuse to lose
    entities, streams or durable topics. To accept that loss, add ``-e aether_allow_data_loss=true``.
