---
release_summary: |
  **If you run Aether 1.0.0-rc4 with an earlier version of the collection, act now:**

  - **Your plain ports turn into HTTPS.** Without TLS, each node speaks only HTTPS on both HTTP ports
    67 hours after its start, and plain clients and load balancers then fail. TLS is now the default.
  - **Any API key could read the cluster secret** and the other keys. Without keys, every caller of
    the management port could. Set a new secret, and replace your keys after the conversion.
  - **Convert your cluster**, by one ``full_restart`` or one ``switchover``. That gives it TLS and the
    new secret, also if its ports have turned. Until then, no member can join, restart or return. The
    conversion loses entities, streams and durable topics. Its steps are in the porting guide below,
    and in ``docs/site/upgrade-the-collection.md``.

  **The April builds are no longer supported.** These are Aether 1.0.0-alpha and the tag
  ``v1.0.0-rc1-candidate``. Stay on 0.15.0, or move to 1.0.0-rc4 as the porting guide says.

  With this release, a cluster of 1.0.0-rc4 on your own hosts grows, shrinks and restarts while it
  serves. On Aether's next release (commit 0b36acc417), ``upgrade``, ``switchover``, ``add_node``,
  ``rolling_restart``, a crash, ``replace_node`` and ``remove_node`` have run on real nodes.

major_changes:
  - The playbooks ``add_node``, ``remove_node``, ``replace_node``, ``rolling_restart`` and
    ``rolling_reboot`` change the members of Aether 1.0.0-rc4 while the cluster runs, and keep its
    entities, streams and durable topics. There is no longer a limit of one replacement. For that,
    each node gets an admission adapter.
  - A node returns by itself after a crash or a reboot. A cluster that has halted forms again by
    itself if all its hosts are up, and its applications have no entities, streams or durable topics.
  - Health includes the copies of entities, streams and durable topics. ``status`` names each
    partition that is not served or lacks a copy, the end of a change waits for all copies, and
    ``site`` restarts a member whose copy is damaged.

breaking_changes:
  - >-
    A cluster of Aether 1.0.0-rc4 that an earlier version has formed keeps running, but no member can
    join, restart or return until you convert it. These steps also work if its ports have turned.
    (1) Rename ``aether_cluster_secret`` to ``aether_previous_cluster_secret``, set a new
    ``aether_cluster_secret``, and remove ``aether_tls``. (2) Run ``full_restart --check``, which prints
    the load balancer's new lines, the routes that will need a key, and the data that is lost. (3) Run
    ``authority``, copy its ``ca.pem`` to the load balancer, and give the clients of those routes a key.
    (4) Run ``full_restart``, with ``-e aether_allow_data_loss=true`` if the plan names data, and load
    the balancer's new lines. (5) Remove ``aether_previous_cluster_secret``, replace the keys of
    ``aether_api_keys``, and run ``monitoring`` if you have an exporter. A ``switchover`` to a second
    cluster converts it without a downtime, and loses the same data.
  - TLS and API keys are on by default. Until you convert a cluster that runs without TLS, set
    ``aether_tls`` to ``false`` for it.
  - Every playbook and role but ``uninstall`` refuses the April builds, and ``switchover`` does so on
    both sides, also if their nodes are stopped. Stay on 0.15.0, or run ``save_state`` with it, form a
    cluster of 1.0.0-rc4, run ``restore_state``, and deploy rebuilt slices. That restore brings back
    only thresholds, logging levels and configuration overrides, and names the applications that must
    be rebuilt. To reuse the hosts, run ``uninstall`` first.
  - A slice that was built for the April builds is refused wherever it would reach a cluster, because
    Aether 1.0.0-rc4 cannot load it. Rebuild it with that version.
  - Take the names under "Removed Features" out of your inventory, playbooks and alert routes.
  - The hosts' Java needs the module ``jdk.compiler``. If yours lacks it, install a JDK, and name its
    ``java`` in ``aether_java``.
  - The node's service is enabled and restarts by itself. Remove any timer that runs ``site`` to bring
    nodes back, because it would also start a member that you have drained.
  - In ``aether_config``, the section ``cloud`` and the key ``cluster.genesis_voters`` are refused.
    Remove them.
  - In ``aether_extra_env``, ``AETHER_API_KEYS``, ``AETHER_API_KEY`` and ``AETHER_CLUSTER_SECRET`` are
    refused. Move them to ``aether_api_keys`` and ``aether_cluster_secret``.
  - The value ``public`` of ``aether_app_access`` is refused together with ``aether_api_keys``, because it
    opens the management API. Use ``api_key``, with which public routes need no key.
  - A single value of ``aether_slice_instances``, such as ``80%``, now also scales the slices that no
    blueprint lists, and that Aether adds because other slices call them. Run ``scale_slices --check``
    to see the new counts. To leave such a slice alone, write the variable as a dictionary of the
    slices that it is to scale.
  - Aether's autoscaler no longer changes a count that ``aether_slice_instances`` gives. To keep
    autoscaling for such a slice, write ``scaleUpThreshold`` or ``scaleDownThreshold`` into its
    blueprint, and run ``deploy``.
  - A full restart, an upgrade, a switchover and a new forming refuse to lose entities, streams or
    durable topics. So does a cluster that has run, is down and has no saved state, because nothing
    shows whether it had any. To accept that loss, add ``-e aether_allow_data_loss=true``.
  - A cluster with entities, streams or durable topics refuses ``add_node`` while its hosts use more
    than 90 % of their processors. Lower the load, or add ``-e aether_allow_overload=true``.
  - The playbook ``deploy`` refuses a slice that lacks a section of the configuration or needs another
    version of a library, instead of warning. Correct that, or add the refusal's code to
    ``aether_deploy_allow``.
  - The playbook ``save_state`` fails if the backup lacks a JAR, or if the cluster has no application.
    To accept that, add ``artifact`` or ``nothing`` to ``aether_state_allow``.
  - The playbooks ``remove_node`` and ``replace_node`` delete the saved states on a host that has left,
    if most remaining members have them or later ones. To keep an older state, copy it away first. On
    hosts that left earlier, delete the content of ``/var/lib/aether-state`` yourself.
  - The keepers answer ``/`` and ``/balancers`` with 403 unless the packet filter admits the caller to
    the management port. Let load balancers check ``/ready``, and add the hosts of your own scripts to
    ``aether_management_from``.
  - Unless ``aether_api_keys`` has a VIEWER key, the exporter gets one that follows from the cluster
    secret, and no longer a key that can change the cluster. Only converted nodes accept it, so run
    ``monitoring`` after the conversion. If ``aether_check_path`` needs an application role, put a VIEWER
    key with that role into ``aether_api_keys``, and set ``aether_monitoring_api_key`` to it.
  - The Prometheus that ``monitoring`` installs listens only on loopback, and restarts once for that. If
    other hosts such as Grafana read it, first add ``--web.listen-address=ADDRESS:9090`` to ``ARGS`` in
    ``/etc/default/prometheus`` or ``/etc/sysconfig/prometheus``.
  - For the mean latency, divide ``aether_slice_call_seconds_total`` by the new
    ``aether_slice_timed_calls_total``, because Aether does not time all calls.
  - The code ``cannot_replace`` now means that the inventory has fewer hosts than the cluster has seats.
    Update the pipelines that match it, or one of the removed codes.
  - aether_drain - it needs the member's host in the inventory, and root there. Run it on the
    controller, without ``async``.

removed_features:
  - The API of the runbook, whose paths exist in no release of Aether. That removes the values ``v1`` and
    ``runbook`` of the option ``api``, of ``aether_api`` and of ``aether_monitoring_api``. The manual has
    a page with the playbook and Aether's real request for each step of the runbook.
  - The playbook ``adopt``, with ``aether_adopt_accept`` and ``aether_change=adopt``.
  - The module ``aether_routes``.
  - The keepers' repairs and restarts of their nodes, which only the April builds needed.
  - Certificate files and the private CA. That removes the entry points ``authority`` and
    ``from_authority`` of the role ``aether_tls``, and ``aether_tls_ca``, ``aether_tls_cert``,
    ``aether_tls_key``, ``aether_tls_own_ca``, ``aether_tls_ca_passphrase``, ``aether_tls_ca_name``,
    ``aether_tls_ca_days``, ``aether_tls_days``, ``aether_tls_renew_days`` and
    ``aether_tls_cryptography_package``. All certificates follow from the cluster secret.
  - The variables ``aether_allow_closed_routes``, ``aether_allow_even``, ``aether_allow_large``,
    ``aether_allow_lost_routes``, ``aether_allow_small``, ``aether_cli``, ``aether_cluster_protocol``,
    ``aether_drain_allow``, ``aether_drain_timeout``, ``aether_keep_lists``, ``aether_make_room``,
    ``aether_migration_baseline``, ``aether_migration_version``, ``aether_monitoring_drain``,
    ``aether_repeated_replacements``, ``aether_restart_sec``, ``aether_stand_in``,
    ``aether_sync_attempts`` and ``aether_sync_interval_ms``, and the group ``aether_retired``.
  - The variable ``aether_drain``. Instead of ``never``, set ``aether_graceful`` to ``false``.
  - The client certificate that ``cluster_secret`` made, because no node asks for one. For a proxy that
    does, use ``client_cert`` and ``client_key``.
  - The option ``retired`` of all modules, and the environment variable ``AETHER_RETIRED``.
  - The error codes ``called_off``, ``cannot_form``, ``certificate``, ``config_dropped``,
    ``connected_stranger``, ``cut_off``, ``deployment``, ``gossip_port_taken``, ``idle_member``,
    ``intent``, ``late_section``, ``leader_list``, ``majority``, ``needs_old_id``, ``no_cli``,
    ``no_factory``, ``no_margin_kept``, ``no_meaning``, ``no_order``, ``no_own_ca``,
    ``no_rolling_reboot``, ``no_tls``, ``node_override``, ``not_a_member``, ``not_active``,
    ``not_drained``, ``not_prepared``, ``not_understood``, ``one_replacement``, ``only_copy``,
    ``open_route``, ``others``, ``out_of_sync``, ``outdated_node``, ``peers_dropped``,
    ``peers_invented``, ``random_id``, ``replacing``, ``routes_at_risk``, ``scheduled_task``,
    ``security_overrides``, ``small``, ``small_heap``, ``split``, ``too_many``, ``values``,
    ``would_change`` and ``writes_hang``.
  - The link between a new node's repository and ``~/.m2/repository`` of its user. Existing links keep
    working.
  - aether_application - the options ``baseline``, ``version`` and ``allow``.
  - aether_artifact - the option ``allow_open_routes``, and the result ``not_on_disks``.
  - aether_blueprint - the options ``cli`` and ``allow_lost_routes``, and the result ``restart``.
  - aether_blueprint, aether_deploy - the choices ``late_section``, ``no_factory``, ``only_instance``,
    ``open_route``, ``scheduled_task``, ``small_heap`` and ``values`` of ``allow``.
  - aether_capacity_info - the result ``history``.
  - aether_deploy - the options ``stand_in`` and ``allow_closed_routes``.
  - aether_drain - the options ``intent_path`` and ``intents``, and the result ``intent``. With
    ``state=settled``, it does nothing, and returns neither ``cluster`` nor ``quorum``.
  - aether_info - the options ``moved`` and ``allow_open_routes``, and the results ``routes.open`` and
    ``routes.extra_instances``.
  - aether_monitoring - the alert ``AetherDrainStuck``, and the metric
    ``aether_member_lifecycle_since_timestamp_seconds``.
  - aether_node - the option ``attempts``, and the result ``unfinished``.
  - aether_preflight - the option ``allow_even``.
  - aether_state - the option ``allow_open_routes``.
  - quickstart - the options ``--api``, ``--release``, ``--tls``, ``--jar``, ``--blueprint`` and ``--path``.

security_fixes:
  - On Aether 1.0.0-rc4, every API key could read the cluster secret and the other keys, and without
    keys every caller of the management port could. Nodes now read both from files. Give your cluster a
    new secret when you convert it, and replace its keys afterwards.
  - The first leader of a cluster printed the ADMIN key into its journal. The admission adapter hides
    it. The new secret of the conversion makes the printed key useless.
  - The exporter no longer gets the cluster secret.
  - Strangers no longer read the members' addresses on the keepers' port, unless ``aether_firewall`` is
    ``false``.
  - Each host repairs a packet filter that was changed or removed with ``nft`` within a minute, and
    ``status`` and ``site`` compare the whole table. The filter also closes the management port for UDP.
    After the upgrade of the collection, ``status`` reports the previous filter as changed. Run ``site``,
    which restarts no node for that.

minor_changes:
  - The playbook ``authority`` writes the certificate of the cluster's CA, and what Aether's CLI needs,
    into ``aether_access_dir``. The entry point ``trust`` of the role ``aether_tls`` gives that
    certificate to a load balancer, as ``aether_tls_trust_path``.
  - A full restart changes the secret of a cluster with TLS, given ``aether_previous_cluster_secret``.
    The modules have the option ``previous_cluster_secret`` for that.
  - The collection follows Aether's next release in its events, its seats, its answer to a wrong API
    key, its validation of blueprints, and its exit codes 70 and 75.
  - Before any node stops, ``upgrade`` and ``switchover`` ask the new JAR whether it accepts the
    blueprints and the streams that the slices declare, and whether it still has the methods that they
    call. ``aether_scratch_node=false`` skips this, too.
  - An ``upgrade`` from Aether 1.0.0-rc4 to a later version is refused while ``[backup]`` is enabled,
    because the next release cannot read that backup. Remove the section for the upgrade, and give it
    a new ``path`` and ``remote`` afterwards.
  - The line ``version`` of a blueprint is no longer sent. The Maven plugin of Aether 1.0.0-rc4 writes
    it, no node reads it, and the next release refuses it.
  - A play with the role ``aether_roll`` forms, grows and restarts a cluster of Aether 1.0.0-rc4.
  - The default of ``aether_ready_timeout`` is 120 seconds everywhere, as it was for the step of a member.
  - A node that gets no seat in time is reported with the components that it waits for, and with the
    load of its host. The next run restarts founders that have not become ready.
  - If a new cluster needs a host that does not answer, ``status`` and the refusal print the command
    that goes on without it.
  - The refusal ``member_count`` says how to get a number of members that Aether runs with.
  - An instance no longer counts as active if its member is dead, or has not loaded it. Messages about
    instances no longer name the view of single members, because Aether's leader answers for all.
  - The removal of a slice whose node keeps it loaded fails after its timeout.
  - A section of ``aether_config`` whose name resembles one of the node gets a warning.
  - A placeholder in the sections ``database`` and ``scheduling`` of ``aether_config`` is refused before
    a node starts, like any other.
  - In a pipe or a job's log, the callback ``progress`` says every 10 seconds which task still runs.
  - aether_drain - ``state=active`` starts a drained member of Aether 1.0.0-rc4 again, and ``hold=false``
    and ``make_room=true`` are accepted.
  - aether_info - ``document.metrics`` lists only the members that answer.
  - aether_monitoring - the new metrics ``aether_cluster_data_whole``, ``aether_data_finding`` and
    ``aether_operator_warning``, and the new alerts ``AetherCopiesMissing``, ``AetherPartitionNotServed``
    and ``AetherCriticalWarning``, report the copies of data and Aether's own critical warnings.
  - aether_node - it starts and restarts a member of Aether 1.0.0-rc4 without a plan.
  - aether_quorum_check - ``require=complete`` and ``without`` also check the copies of data.
  - deploy - its last lines repeat each warning, and name the routes that need an API key.
  - deploy - it refuses what is wrong with the build itself before it takes the lock, also with
    ``aether_release_file``, and when another playbook imports it.
  - quickstart - it grows three members of 1.0.0-rc4 to five under traffic, with TLS and API keys.
    ``bin/quickstart PATH`` does that with a real JAR.
  - rehearse - it tries the admission adapter, a growth, a restart, a removal and the copies of a stream.
  - remove_node - it lowers the instance counts after its last step.
  - status - it shows the open critical warnings of Aether's event log, the secret overrides that a
    restore has left out, and the new hosts that the packet filters admit for ten minutes.
  - uninstall - if a second node reads the JARs of the first through a link that version 0.7.0 has
    made, that folder stays, like any other shared one. It is no longer copied.

bugfixes:
  - Playbooks, keepers and the exporter follow a plain port when it turns into HTTPS. ``status`` and
    each plan give the hours that are left.
  - A change is refused before any node stops if ``aether_cluster_secret``, ``aether_api_keys``,
    ``aether_tls``, the cluster's name or the JAR differs between the members. A lookup that gave each
    host its own secret stopped a healthy cluster.
  - A count that the autoscaler has changed no longer ends a change of members, a save or a restore
    with ``late_change``, ``newer_state``, ``other_state``, ``differs`` or ``overruled``.
  - A saved state no longer has the counts to which the autoscaler has cut slices while a member was
    away. A restore asks for three instances where a state has two, instead of failing.
  - A state is no longer saved without its paused tasks if the members fail to list the scheduled tasks.
  - The mask ``<redacted>``, which Aether's next release shows for a secret override, is never saved or
    restored as a value. If a saved state has it, give the value in ``aether_overrides``.
  - An empty cluster no longer counts as one with state because of Aether's own threshold
    ``entity.checkpoint.lag.max``, and neither a restore nor a switchover removes that threshold.
  - The playbooks ``recover`` and ``site`` can restore slices with a ``SNAPSHOT`` version.
  - With ``aether_tls_before``, ``full_restart`` no longer fails with ``late_change`` because of JARs
    that are only on the hosts' disks.
  - The error of a full restart that was rolled back names the entities, streams and topics that are lost.
  - A section ``backup`` in ``aether_config`` is refused before any stop if a host lacks ``git``, or if
    the node could not write its path.
  - The plan refuses to start a member that is down if another process has one of its ports, or if its
    heap no longer fits the host. Before, only the failed start showed that.
  - A management port and a cluster port that are less than 9 apart are refused. In a cluster of fewer
    than nine members they could pass the checks, and Aether then refused its configuration.
  - The preflight refuses more than nine members, and the advice on capacity names at most nine.
  - A read that Aether answers with "not yet", such as that of the alerts of a cluster that has just
    formed, is repeated for up to 20 seconds. ``rehearse`` failed there.
  - A node with TLS that hangs is reported as hanging, and no longer as refusing the connection.
  - The failed migration of an application that is not deployed no longer keeps members from
    restarting. ``migrations`` and ``deploy`` show why a migration has failed.
  - The removal of a packet filter waits for a repair that its timer has just ordered. That repair
    could leave a file in ``/run``, or load the table again.
  - A scheduled task that you have paused is paused again in a new version of its slice, and after a
    rollback.
  - A ``minAvailable`` of your blueprint is no longer taken for a default, and lowered, because it stands
    in the line before ``instances``.
  - The refusals of a blueprint with ``slices = [...]``, of a name that is too long, of a huge number in
    a blueprint, and of an address such as ``192.0.2.14/24`` in ``aether_management_from`` name the real
    reason.
  - The playbook ``capacity`` and the exporter count requests to routes with a parameter in their path.
  - aether_blueprint - ``slices[].instances`` is 3 by default, because Aether refuses fewer.
  - aether_blueprint, aether_deploy - an API key without the role ADMIN gets the refusal ``key``, instead
    of the error ``no_member_answers``.
  - aether_blueprint, aether_deploy - they no longer warn that ``[security.overrides]`` hold on one
    member only. Aether applies them on all members.
  - aether_monitoring - the exporter follows added and moved members under their names, reports a lost
    member that its configuration lacks, and counts the restarts of a node that ends before it answers.
  - aether_monitoring - a slow planned reboot raises no alert, and ``AetherMoreSlicesThanNodes`` no longer
    begins because a member is down or drained.
  - deploy - it keeps the count of a slice that was scaled up, which returned to the blueprint's.
  - deploy - a dry run refuses an invalid blueprint, a topic without a subscriber, and a route that two
    slices have.
  - scale_slices - it refuses fewer than three instances before it sends anything, also in a dry run.
  - support_bundle - it waits for slow hosts, as long as the new ``aether_bundle_timeout`` says. An
    automatic bundle no longer ends after a minute, says why it has failed, and does not follow a
    refusal before any change.

known_issues:
  - The admission adapter uses a hook that Aether means for its own tests. Aether's makers do not
    support this use.
  - No backup has entities, streams or durable topics, and writes to them can fail while a member joins
    or stops. Let your clients retry.
  - Every API key can still read the database passwords in a node's configuration.
    ``docs/site/known-problems.md`` lists this and the other faults of Aether 1.0.0-rc4.
