minor_changes:
  - Keepers need only the host's Python, 3.9 or newer, also with TLS. They need no package and no
    internet access. ``aether_keeper_packages`` has no effect any more.
  - Modules that run on a host need httpx only with ``use_proxy``, and never cryptography.
  - monitoring - the exporter needs no httpx, and takes an older cryptography, so the packages of
    Debian 12 and Ubuntu 24.04 are enough.
  - A play announces its wait for a package, and ends it after ``aether_package_timeout`` (600 s).
    Before a maintenance, a refresh or download of updates ends after an hour.
  - preflight - tests the keepers' port between the hosts, and warns if it is blocked or taken. For
    blocked ports it prints the ``firewall-cmd`` line.
  - >-
    ``requirements.txt`` has no upper bounds. The plays still
    refuse httpx 1 on the controller.
bugfixes:
  - status - says whose TLS certificates are valid. It showed the days of the plays' own certificate
    above members whose certificates had expired.
