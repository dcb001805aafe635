---
minor_changes:
  - The playbook ``status`` says what the keepers' archives have, and how far they are behind. It reports an archive
    that has a problem, is more than 60 seconds behind, or waits for a restart of its node. For a halted cluster
    it quotes why the keepers do not start it.
  - aether_info - the new result ``archives`` describes the archive on each member's host.
  - aether_monitoring - the new metrics ``aether_archive_partitions``, ``aether_archive_entities``,
    ``aether_archive_records``, ``aether_archive_bytes``, ``aether_archive_behind_seconds``,
    ``aether_archive_trouble`` and ``aether_archive_needs_restart``, and the new alert ``AetherArchiveStalled``.
