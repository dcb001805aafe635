---
removed_features:
  - aether_info - the options ``moved`` and ``allow_open_routes``, and the results ``routes.open``
    and ``routes.extra_instances``.
  - aether_capacity_info - the result ``history``.
  - aether_monitoring - the alert ``AetherDrainStuck``, and the metric
    ``aether_member_lifecycle_since_timestamp_seconds``.
bugfixes:
  - aether_monitoring - without keepers, an exporter that restarts reports a lost member that its
    configuration lacks.
  - status - the advice on a lost member says first that its replacement needs a new host.
  - The advice on capacity in a plan names at most nine members.
