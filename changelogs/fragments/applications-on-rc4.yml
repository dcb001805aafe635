---
minor_changes:
  - Applications, migrations, saved states and keepers support Aether 1.0.0-rc4. Fewer than 3 instances are refused before anything is sent,
    and a state of the April builds can be restored there. Keepers of rc4 restart nothing.
  - status shows the node ids of 1.0.0-rc4, and names a halted cluster, one that waits to form, a rebooted host and an open replacement.
  - aether_monitoring - the alerts AetherClusterHalted and AetherMemberEnded, for 1.0.0-rc4.
  - With only ``cluster_secret``, a node of 1.0.0-rc4 that demands an API key gets the admin key that follows from the secret. So a keeper without
    ``aether_keeper_api_key`` now gets the secret, also without TLS.
bugfixes:
  - aether_keeper - a keeper finds the node's JAR also if ``aether_install_dir`` is set.
