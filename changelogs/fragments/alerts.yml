---
minor_changes:
  - status, aether_info - with ``aether_check_path`` (option ``check_path``), ask the application on each member, and name its error.
    A port that cannot be reached is reported as not checked.
  - aether_monitoring - with ``aether_check_path``, the exporter asks the application on each member at each scrape, and
    ``AetherApplicationFailing`` fires when it fails.
  - aether_monitoring - new metrics ``aether_slice_calls_total``, ``aether_slice_call_seconds_total``, ``aether_cpu_seconds_total``,
    ``aether_cpu_cores`` and ``aether_host_load_ratio``.
bugfixes:
  - aether_monitoring - ``aether_cpu_usage_ratio`` is the node's own usage, and no longer the load average of its host.
    ``aether_request_latency_seconds`` is the mean since the previous scrape, not since the node's start, and is absent without calls.
  - aether_monitoring - ``AetherLatencyRising`` notices a slowdown after any uptime, and names the slice.
  - aether_monitoring - ``AetherScaleOut`` waits for the whole ``aether_monitoring_window``. ``AetherScaleIn`` stays silent if a member is
    busy or unhealthy, a slice is slow, or the remaining members have no room for its instances.
  - status - name the cause if nodes run with ``--peers=HOST:PORT``, or with an id that their peer list lacks, instead of advising
    ``adopt`` and ``recover``.
  - thresholds - say that the April builds evaluate thresholds only while a dashboard is connected.
