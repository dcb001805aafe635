---
breaking_changes:
  - >-
    Version 0.15.0 was the last one for the April builds of Aether, which are 1.0.0-alpha and the tag
    ``v1.0.0-rc1-candidate``. Every playbook and role but ``uninstall`` now refuses them. Stay on 0.15.0,
    or run ``save_state`` with it, form a cluster of 1.0.0-rc4, run ``restore_state`` for the settings,
    and deploy rebuilt slices. Take the removed variables and options out of your inventory and your
    playbooks.
  - >-
    A restore of a state that was saved from the April builds brings back only its thresholds,
    logging levels and configuration overrides. It warns, and names the applications that must be
    rebuilt.
  - >-
    ``switchover`` refuses a source or a target with an unsupported Aether version, also if its
    nodes are stopped. Run ``uninstall`` for a target that still has an April build.
minor_changes:
  - The default of ``aether_ready_timeout`` is 120 seconds everywhere, as it was for the step of a member.
  - The refusal ``member_count`` says how to get a number of members that Aether runs with.
  - remove_node - instance counts always fall after the last step.
  - >-
    quickstart - it grows three members of 1.0.0-rc4 to five under traffic, with TLS and API keys.
    ``bin/quickstart PATH`` does that with a real JAR.
removed_features:
  - >-
    The API of the runbook, whose paths exist in no release: the values ``v1`` and ``runbook`` of the option
    ``api``, of ``aether_api`` and of ``aether_monitoring_api``. The manual has a page with the playbook and
    Aether's real request for each step of the runbook.
  - The playbook ``adopt``, with ``aether_adopt_accept`` and ``aether_change=adopt``.
  - The module ``aether_routes``.
  - The keepers' repairs and restarts of their nodes, which only the April builds needed.
  - >-
    Certificate files and the private CA: the entry points ``authority`` and ``from_authority`` of
    the role ``aether_tls``, and ``aether_tls_ca``, ``aether_tls_cert``, ``aether_tls_key``,
    ``aether_tls_own_ca``, ``aether_tls_ca_passphrase``, ``aether_tls_ca_name``,
    ``aether_tls_ca_days``, ``aether_tls_days``, ``aether_tls_renew_days`` and
    ``aether_tls_cryptography_package``. The playbook ``authority`` still writes the files for clients.
  - >-
    The variables ``aether_allow_closed_routes``, ``aether_allow_even``, ``aether_allow_large``,
    ``aether_allow_lost_routes``, ``aether_allow_small``, ``aether_cli``,
    ``aether_cluster_protocol``, ``aether_drain_allow``, ``aether_drain_timeout``, ``aether_keep_lists``,
    ``aether_make_room``, ``aether_migration_baseline``, ``aether_migration_version``,
    ``aether_monitoring_drain``, ``aether_restart_sec``, ``aether_stand_in``,
    ``aether_sync_attempts`` and ``aether_sync_interval_ms``, and the group ``aether_retired``.
  - The variable ``aether_drain``. Instead of ``never``, set ``aether_graceful`` to false.
  - >-
    ``cluster_secret`` no longer makes a client certificate, because no node asks for one. For a
    proxy that does, use ``client_cert`` and ``client_key``.
  - The option ``retired`` of all modules, and the environment variable ``AETHER_RETIRED``.
  - aether_application - the options ``baseline``, ``version`` and ``allow``.
  - aether_artifact - the option ``allow_open_routes``, and the result ``not_on_disks``.
  - aether_blueprint - the options ``cli`` and ``allow_lost_routes``, and the result ``restart``.
  - >-
    aether_blueprint, aether_deploy - the choices ``late_section``, ``no_factory``,
    ``only_instance``, ``open_route``, ``scheduled_task``, ``small_heap`` and ``values`` of ``allow``.
  - aether_capacity_info - the result ``history``.
  - aether_deploy - the options ``stand_in`` and ``allow_closed_routes``.
  - >-
    aether_drain - the options ``intent_path`` and ``intents``, and the result ``intent``. With
    ``state=settled``, it does nothing, and returns neither ``cluster`` nor ``quorum``.
  - >-
    aether_info - the options ``moved`` and ``allow_open_routes``, and the results ``routes.open``
    and ``routes.extra_instances``.
  - >-
    aether_monitoring - the alert ``AetherDrainStuck``, and the metric
    ``aether_member_lifecycle_since_timestamp_seconds``.
  - aether_node - the option ``attempts``, and the result ``unfinished``.
  - aether_preflight - the option ``allow_even``.
  - aether_state - the option ``allow_open_routes``.
  - >-
    quickstart - the options ``--api``, ``--release``, ``--tls``, ``--jar``, ``--blueprint`` and
    ``--path``.
bugfixes:
  - >-
    A management port and a cluster port that are less than 9 apart are refused. In a cluster of
    fewer than nine members they could pass the checks, and Aether then refused its configuration.
  - The preflight refuses more than nine members, and the advice on capacity names at most nine.
  - >-
    aether_blueprint, aether_deploy - an instance on a member that has just died no longer counts
    as active.
  - >-
    aether_blueprint, aether_deploy - an API key without the role ADMIN gets the refusal ``key``,
    instead of the error ``no_member_answers``.
  - >-
    aether_blueprint, aether_deploy - no longer warn that ``[security.overrides]`` hold on one
    member only. Aether applies them on all members.
  - aether_blueprint - ``slices[].instances`` is 3 by default. Aether refuses fewer.
  - >-
    aether_monitoring - without keepers, an exporter that restarts reports a lost member that its
    configuration lacks.
  - aether_node - without a plan, no member stops if another one has lost its seat since the task began.
  - aether_node - a run that has lost the lock no longer drains the next member before it stops.
  - aether_node - a dry run refuses a restart if the JAR of a slice is missing, as the real run does.
  - >-
    aether_roll - a serial play is refused if a member would stop while a later host still waits for
    the after-hook of an interrupted run.
  - status - the advice on a lost member says first that its replacement needs a new host.
