removed_features:
  - >-
    Names that the manual of 0.14.0 did not show, or showed only as old or without effect, are gone.
    Each now gets the usual answer to an unknown name. They are the modules ``aether_config_check``,
    ``aether_start_check`` and ``aether_start_info``; the role ``aether_step`` (use ``aether_roll``);
    the playbooks ``remove_one`` and ``remove_plan`` (use ``remove_node``); the variables without the
    prefix ``aether_``, such as ``blueprint`` and ``instances``; ``aether_keeper_packages``, and the
    options and variables of 0.1.0; ``aether_group`` as the node's Unix group (use
    ``aether_user_group``); the value ``unsound`` (use ``unhealthy``); the result keys ``sound``,
    ``voters``, ``has_state`` (of ``aether_node``) and ``failure.kinds`` (use ``healthy``, ``ids``, ``in_sync`` and
    ``failure.kind``); the option ``artifacts`` of ``aether_node``; the environment variable
    ``AETHER_VOTERS`` (use ``AETHER_MEMBERS``); the metrics ``aether_member_sound``,
    ``aether_cluster_voters`` and ``aether_cluster_sound_members`` (use ``aether_member_healthy``,
    ``aether_cluster_members`` and ``aether_cluster_healthy_members``); and the filters that no role
    called.
  - >-
    The modules and filters that were described as "Part of" a role or a playbook are private now,
    and their names begin with ``_``. Only ``aether_preflight`` and the filters ``members`` and
    ``planned`` keep their names. Call the roles instead: ``aether_lock`` and ``aether_service`` for
    the modules of these names, and ``aether_preflight`` for ``aether_preflight_info``.
