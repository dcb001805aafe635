---
minor_changes:
  - aether_monitoring - the new critical alert ``AetherMemberRestarting`` fires for a member that has restarted three times in 15 minutes
    without a playbook. The new metrics are ``aether_member_restarts_total`` and ``aether_cluster_locked``.
bugfixes:
  - aether_monitoring - a member that misses polls now still raises its alerts for CPU, heap, health, latency, certificate, routes and
    application. Each missed poll reset their wait.
  - aether_monitoring - the default waits grow with ``aether_monitoring_interval``. At 60 s, one bad poll fired ``AetherQuorumLost``, and at
    600 s most alerts never fired.
  - aether_monitoring - ``AetherLatencyRising`` now pauses from the beginning of a playbook, and not only from the first stop of a member.
  - aether_monitoring - with keepers, ``aether_cpu_usage_ratio`` is the share of a node's ``CPUQuota``, which was rounded up to whole cores.
