minor_changes:
  - >-
    monitoring - the new alert ``AetherMemberFlapping`` reports a member that answers fewer than
    half of the polls. Such a member had no alert at all, not even for its CPU or heap.
bugfixes:
  - >-
    monitoring - a short wait in ``aether_monitoring_for`` means what it did in 0.10.0, so
    ``AetherMemberUnsound`` does not count the time for which a restarted member was down.
    ``aether_monitoring_leaderless`` and ``aether_monitoring_drain`` are used as they are. Only
    their default values grow with the interval, with a warning.
  - >-
    monitoring - ``AetherMemberRestarting`` counts three restarts in 30 minutes instead of 15, so
    that it reports a slow crash loop. A single poll does not fire ``AetherMessagesLost``, and a
    ``site`` from a timer does not silence ``AetherLatencyRising``.
