---
breaking_changes:
  - >-
    Every playbook and role refuses an April build by name, whether the inventory names it or a host
    has it installed. Only ``uninstall`` still works there.
removed_features:
  - The playbook ``adopt``, with ``aether_adopt_accept`` and ``aether_change=adopt``.
  - >-
    Certificate files and the private CA: the entry points ``authority`` and ``from_authority`` of
    the role ``aether_tls``, and ``aether_tls_ca``, ``aether_tls_cert``, ``aether_tls_key``,
    ``aether_tls_own_ca``, ``aether_tls_ca_passphrase``, ``aether_tls_ca_name``,
    ``aether_tls_ca_days``, ``aether_tls_days``, ``aether_tls_renew_days`` and
    ``aether_tls_cryptography_package``.
  - >-
    The variables ``aether_allow_closed_routes``, ``aether_allow_even``, ``aether_allow_large``,
    ``aether_allow_lost_routes``, ``aether_allow_small``, ``aether_cli``,
    ``aether_cluster_protocol``, ``aether_drain_allow``, ``aether_keep_lists``,
    ``aether_make_room``, ``aether_migration_baseline``, ``aether_migration_version``,
    ``aether_monitoring_drain``, ``aether_restart_sec``, ``aether_stand_in``,
    ``aether_sync_attempts`` and ``aether_sync_interval_ms``, and the group ``aether_retired``.
  - The variable ``aether_drain``. Instead of ``never``, set ``aether_graceful`` to false.
  - The values ``v1`` and ``runbook`` of ``aether_api`` and ``aether_monitoring_api``.
  - >-
    ``cluster_secret`` no longer makes a client certificate, because no node asks for one. For a
    proxy that does, use ``client_cert`` and ``client_key``.
bugfixes:
  - >-
    A management port and a cluster port that are less than 9 apart are refused. In a cluster of
    fewer than nine members they could pass the checks, and Aether then refused its configuration.
  - The preflight refuses more than nine members, as the plan does.
