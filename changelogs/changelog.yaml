ancestor: null
releases:
  0.14.0:
    changes:
      breaking_changes:
      - aether_drain - ``make_room`` no longer starts a second instance of a slice
        that has one, because such a slice may have to run only once. The task refuses
        before it changes anything. If the slice may run twice, set ``allow`` to ``[only_instance]``,
        or ``aether_drain_allow`` in a playbook.
      bugfixes:
      - A keeper tries again if it could not restore the counts or minimums after
        a drain.
      - A plan refuses swapped addresses also if both nodes are stopped, and ``full_restart``
        refuses a cluster of one member, which would never become active.
      - A run that moves the management port refuses to give the previous one to the
        application or the keeper, which then got the playbook's requests and its
        API key. The change takes two runs.
      - A slice's minimum falls right before each unload. Playbooks lowered all minimums
        first and then waited, so Aether's autoscaler could unload a subscriber, and
        messages were lost.
      - A task asks only once for the role of its API key, so Aether's audit log gets
        fewer denials. An OPERATOR key also applies a blueprint if no member has answered
        that question.
      - After an interrupted drain, a dry run of ``deploy`` or ``scale_slices`` counts
        the member that the real run puts back on duty. It refused with ``unplaceable``,
        although the real run succeeded.
      - Many refusals and findings of ``status`` gave advice that did not help. They
        now name the cause, and the command or the option that ends it.
      - No playbook starts a second node with the id of a running member. If the inventory
        gave a member a new host while its node still ran, ``site``, ``add_node``,
        ``rolling_restart`` and ``upgrade`` did so. They now refuse with ``still_alive``,
        and the refusal and ``status`` say how to move the member.
      - On the April builds with an OPERATOR key, a change of counts or minimums could
        apply the previous blueprint again, or fail while the cluster grew. Each upload
        of a blueprint now has a new name, and goes through a member that has all
        its peers, if there is one.
      - The only member that has kept its host is no longer taken for a node of another
        cluster.
      - The printed command that cleans a host names the services of the cluster.
        It used to remove those with the default names, which may belong to another
        cluster on that host.
      - The second application of a blueprint, which keeps Aether from removing it
        after a failed start, no longer counts as done after an error. The next member
        gets it, and the playbook warns if that fails, too.
      - 'With ``aether_keeper: false``, a masked keeper no longer blocks changes,
        and the plan no longer promises to enable a disabled one.'
      - '``deploy`` refuses while a member runs on another host than the inventory
        says. That member got instances of the new version without their JARs.'
      - '``full_restart`` refuses a member whose host is unreachable, instead of failing
        with an error about an undefined variable.'
      - '``monitoring`` refuses an ``aether_monitoring_dir`` in which it would remove
        or replace Python files of others, before it installs anything.'
      - '``preflight`` fails again if the JAR differs from ``aether_jar_sha256`` while
        members run.'
      - '``remove_node`` continues if the drain of a leaving member before its first
        step fails. If it cannot make room, it names the counts to lower.'
      - '``remove_node`` no longer advises stopping members that were deleted from
        the inventory before their removal. The cluster could lose no member afterwards,
        and the removal was refused. The same holds for the advice to stop the last
        listed member on 1.0.0-rc4.'
      - '``replace_node`` gives the host of ``aether_old_host`` the ssh settings of
        the cluster''s group and the id of its member. If it is unreachable, the output
        names it, and not another member.'
      - '``replace_node`` with ``aether_old_host`` no longer takes the counts that
        the old member''s drain has lowered for the work of Aether''s autoscaler.
        It raised them, and had to lower them again.'
      - '``save_state``, ``full_restart`` and ``switchover`` leave out the copy of
        the previous version that an interrupted ``deploy`` has left. They refused
        to save it, or brought it back for good.'
      - aether_drain - a failed drain removes the extra instances that it has started,
        or names those that stay. It advises ``rolling_restart`` only where the drain
        succeeds afterwards.
      - aether_drain - while another member is down, a refusal advises ``site`` instead
        of a new node, and offers ``make_room`` only where that makes room. ``state=active``
        no longer fails because a restored count includes the member that is down.
      - aether_drain - with ``lost_routes`` allowed, a route that only the drained
        member lacks is a warning. The task failed, although it had drained the member.
      - aether_service - a masked service gets plain files again. The module refuses
        only to write the unit, and to start or enable the service. An empty unit
        file counts as a mask, as it does for systemd.
      - replace_node - ``aether_pause`` no longer delays the start of the new node
        while one member of three serves alone.
      - replace_node - in a cluster of three, a new host at a new address now enters
        the load balancer and runs ``aether_after_member`` before the second member
        leaves. One member served alone during that restart.
      minor_changes:
      - A plan refuses to give a node a heap that is larger than the memory of its
        host, a port that another process uses, or one that only root may open. It
        judges only what the start changes, and ``aether_preflight_accept`` overrides
        it. ``status`` reports such a setting, and advises no restart.
      - README says how many real runs of each change met our limits, what a drain
        can cost, and when to use ``switchover`` instead.
      - The last lines of a playbook name a slice with one instance that got a second
        one to keep its routes.
      - The manual has an inventory for three nodes on one machine.
      - The page ``docs/site/upgrade-the-collection.md`` has one table of what to
        run for the version that you have. The porting guide of each version is in
        this changelog.
      - The plan of a graceful change names each member that will or may stop without
        a drain, and each slice with one instance, which may run twice for a while.
        It promised a drain of every member.
      - The plan's lowest number of instances counts only those whose members are
        in the load balancer. So it can be lower than before for the same steps, for
        example with hooks.
      - With ``aether_old_host``, the plan names the stop on that host, and says if
        it may lack a drain.
      - '``deploy`` and ``scale_slices`` warn if a slice takes a route of another
        slice, because only one of them answers. ``status`` reports such a route,
        too.'
      - '``save_state`` also warns of lowered instance counts while you hold a drain.'
      - aether_host_info - the results ``ports_of_others`` and ``unprivileged_port_start``
        are new.
      release_summary: '**This release keeps two slips from harming a cluster.** If
        the inventory gave a member a new host

        while its node still ran, ``site`` started a second node with the same id.
        And if running members

        were deleted from the inventory before their removal, the playbooks advised
        stopping them, after

        which the cluster could lose no further member. Both are now refused, with
        the commands that help.


        The plan of a graceful change names each member whose step may lack a drain.
        ``replace_node``

        keeps two of three members serving during its second restart. Making room
        for a drain lowers a

        slice''s minimum only right before its unload, which gives Aether''s autoscaler
        less time to interfere.


        Run ``site`` and ``monitoring`` once after the upgrade. No node restarts for
        that.

        ``docs/site/upgrade-the-collection.md`` has the steps.

        '
    fragments:
    - 0.14.0.yml
    - advice-about-applications.yml
    - drains-and-minimums.yml
    - interrupted-deployments.yml
    - manual-limits-and-porting.yml
    - plans-predict-drains.yml
    - replacement-keeps-two-serving.yml
    - room-of-an-old-member.yml
    - settings-of-hosts.yml
    - shared-routes.yml
    - slips-and-refusals.yml
    - uploaded-blueprints.yml
    release_date: '2027-01-04'
  0.15.0:
    changes:
      breaking_changes:
      - '**Before you update the collection, look for backups inside of it.** With
        ``aether_state_dir: "{{ playbook_dir }}/backups"``, earlier versions saved
        states below ``ansible_collections/pragmatica/aether/playbooks``, which an
        update deletes. Move them out, and also reports and a private CA. Paths inside
        of the collection are now refused. Begin them with ``inventory_dir``.'
      - A caller of ``/ready`` stops a playbook only if it identifies itself as a
        load balancer. Playbooks still wait for any other caller that asks at least
        every 35 seconds, but only warn about it. With HAProxy, set ``http-check send-state``.
      - A dry run is refused where the real run would be refused for ``aether_window``.
        To see the plan outside of the window, add ``-e aether_window=''``.
      - A graceful ``remove_node`` that cannot make room for its drains continues,
        and its plan says that members may stop without a drain. It failed with ``routes_at_risk``.
        To avoid such stops, read the plan of a dry run, and lower the counts with
        ``scale_slices`` first.
      - A string in ``aether_java_options`` is refused if it would lose a backslash,
        or quotes inside of a value. Write a list instead, with one option in each
        entry. An entry that begins with ``-D`` keeps the blanks at its end.
      - 'Each host gets a packet filter that closes the management port and the ports
        between the nodes to strangers. The next ``site``, or any other change of
        members, adds it without restarting a node, and installs ``nftables`` where
        that is missing. Dashboards and scripts on other machines, and controllers
        without ssh, then lose the management port. Before you upgrade a cluster,
        run ``site --check``, which names the addresses that it sees there, and list
        those that you need in ``aether_management_from``. To keep the previous behaviour,
        set ``aether_firewall: false``.'
      - In ``aether_extra_env`` and ``aether_check_headers``, an empty value is now
        an empty string and not ``None``, and booleans are ``true`` and ``false``.
        ``status`` reports such a variable as drift until the next ``rolling_restart``.
        A list or a dictionary is refused, so put quotes around it.
      - Inputs have limits, which the page Limits of the manual lists. A blueprint
        may have 128 KiB, the migrations in its JAR 64 MiB, and the configuration
        overrides of a cluster 512 KiB. Move long texts from blueprints and overrides
        to files on the hosts, and load larger seed data outside of a migration.
      - On the April builds, ``app-http.forward_timeout`` is 20 s instead of 5 s,
        so that a slow request does not run twice. No node restarts for this. Each
        gets the value when a playbook restarts it, so run ``rolling_restart`` when
        it suits you. To keep 5 s, set ``forward_timeout`` in the section ``app-http``
        of ``aether_config``.
      - 'On the April builds, each instance count is also the slice''s minimum, unless
        the blueprint has ``minAvailable``. So Aether''s autoscaler no longer unloads
        an instance when the load falls, which lost messages. Run ``site`` once: it
        sets the minimums of running applications, and restarts nothing. If an application
        came from ``scale_slices``, ``aether_blueprint`` or another tool, apply its
        file once more. To let the autoscaler lower a count, write ``minAvailable``.'
      - 'The default of ``aether_drain`` is ``auto``, which follows ``aether_graceful``.
        ``never`` now also switches ``aether_graceful`` off. If your inventory has
        ``aether_drain: never`` and you want drains, remove that line.'
      - 'While ``aether_app_access: public`` opens a protected route, ``verify`` fails,
        no playbook starts a node in that mode, and the keepers restore nothing. Before
        you upgrade the keepers, set ``aether_app_access`` to ``api_key`` or ``jwt``,
        or declare the route as ``public`` in its slice. To keep routes for signed-in
        users open, put ``open_route`` into ``aether_deploy_allow`` of the inventory
        instead. No option opens a route with a role.'
      - '``aether_graceful`` is ``true`` by default, so each member leaves the load
        balancer and is drained before it stops. A change of members fails far fewer
        requests, and takes two to three times as long. Allow for that in maintenance
        windows and in the timeouts of jobs, and take the variable out of your inventory.
        To keep the previous behaviour, set ``aether_graceful: false``. No node restarts
        because of this.'
      - '``app-http.security_mode`` and ``app-http.jwks_url`` are refused in ``aether_settings``,
        and on the April builds as system properties in ``aether_java_options``. Aether
        does not apply them there. Remove them, and use ``aether_app_access`` and
        ``aether_config``.'
      - '``deploy`` and ``aether_deploy`` refuse an application whose metrics will
        fill the heap. Raise ``aether_heap`` and run ``rolling_restart``, or add ``small_heap``
        to ``aether_deploy_allow``.'
      - '``deploy`` and ``aether_deploy`` refuse to replace a running slice that has
        routes without a check path. Set ``aether_check_path``, or add ``no_check_path``
        to ``aether_deploy_allow`` (``allow`` of the module).'
      - '``deploy`` and ``aether_deploy`` refuse to replace a running subscriber,
        because messages are lost meanwhile. Use ``switchover``, or add ``lost_messages``
        to ``aether_deploy_allow``.'
      - '``scale_slices`` and ``aether_blueprint`` refuse a change that would run
        a slice with one instance twice. If that slice may run twice for a while,
        add ``only_instance`` to ``aether_deploy_allow``.'
      - '``uninstall`` refuses a host with another node id with the code ``id_changed``,
        as the other playbooks do. It used ``other_node``.'
      - deploy - **if you have ever used** ``aether_migration_baseline``, **check
        your database before the next deployment.** The earlier advice, to apply a
        hanging migration by hand and then set a baseline, makes Aether run it a second
        time. Look for the migration in the table ``aether_schema_history``. If its
        row is missing, add it, as "Add a row to the history" in ``docs/site/deploy-an-application.md``
        shows. If the row is from a later deployment, the migration has run twice,
        so check the data that it changes. While the cluster still shows such a baseline,
        ``deploy`` refuses migrations without ``-e aether_deploy_allow=baseline``.
      - deploy, aether_deploy, aether_blueprint - a blueprint with ``[security.overrides]``
        is refused on the April builds. Move these rules into the ``routes.toml``
        of the slices. A saved state with such a blueprint is still restored.
      - 'migrations, aether_application - a baseline is refused until you state that
        the table ``aether_schema_history`` has a row for each applied migration.
        Check the table, and add ``-e aether_deploy_allow=baseline``, or ``allow:
        [baseline]`` in the module. On 1.0.0-rc4 a baseline is always refused, because
        it cannot repair a migration there.'
      bugfixes:
      - A blueprint in a JAR is no longer cut at 1 MiB.
      - A blueprint with a lower count no longer fails with ``not_settled`` when another
        of its slices needed an extra instance meanwhile.
      - A configuration override with a control character such as ESC, or a name of
        more than 200 characters, no longer stops all saving. One whose name begins
        with ``node/ID/`` is restored under that name.
      - A damaged JAR of a slice, a library, a blueprint or the node is refused with
        its name and its fault. An unrelated one beside the blueprint is skipped,
        and a damaged JAR of the running version no longer blocks its replacement.
      - A dry run downloads ``aether_jar_url`` into ``aether_download_dir``, and fails
        as the real run does if the URL or the checksum is wrong.
      - A dry run of ``site`` or ``verify`` fails if a member is down and would stay
        so.
      - A folder in ``aether_state_copy`` gets copies whatever characters its name
        has. A place that a keeper cannot see is refused. ``status`` no longer reports
        a failed copy as a failure to save.
      - A host's name in ``aether_remove``, ``aether_replace`` or ``aether_confirm_dead``
        is refused with the node id to use. ``add_node`` says when it finds no new
        host, ``capacity`` prints a removal that is accepted, and ``restore_state``
        names the newest state in a folder of several.
      - A keeper whose members answer under other ids restarts no node.
      - A large blueprint, or too many or too large settings, no longer block all
        later deployments and saves. They are refused before the first write.
      - A member no longer leaves HAProxy while all other servers there are drained
        or have the weight 0.
      - A path with a blank in ``aether_jars`` or ``aether_blueprint_files`` is no
        longer split.
      - A printed command keeps the run's options for the connection, become and the
        vault. A refusal for the lock quotes the error of ssh, and advises no recovery
        after a rejected login.
      - A refusal with several reasons has a line for each. A removal that leaves
        too few members for several slices gives one reason, with a command for each
        slice. The command that a refusal advises stands whole on its own line.
      - A relative ``aether_download_dir`` is in the working directory, and not in
        the collection.
      - A restart is refused if ``-Xms`` is above the heap, or if the drop-in for
        a port below 1024 lacks ``CapabilityBoundingSet``. Before, the member stopped
        and did not start again.
      - A slash in ``aether_cluster_name`` no longer puts saved states one folder
        deeper.
      - A value in a message is no longer rewritten when it looks like the name of
        an option.
      - A variable in capitals or with hyphens gets a warning, and a vaulted variable
        without its password is named. With ``use_proxy``, a dead proxy is no longer
        taken for dead nodes.
      - After an interrupted removal, ``status`` prints the command that finishes
        it. ``keeper`` says on which hosts it has changed something.
      - An unknown name in ``aether_replace`` is refused as such, and no longer with
        the advice to declare it dead. After an interrupted growth, no advice takes
        a node out of the inventory that has begun to join.
      - Every playbook and role that writes to a member's host refuses one that has
        another node than the inventory says. ``keeper`` accepted swapped addresses,
        and no state was saved from then on.
      - JARs are no longer read into memory, so a controller with 1 GB replaces a
        slice of 500 MB.
      - Keepers and ``status`` notice it when the autoscaler starts a version again
        that was rolled back.
      - On ansible-core 2.18, no task warns any more that ``pragmatica.aether.`` is
        not a valid collection reference.
      - On the April builds, ``deploy`` and ``status`` warn of a route that lies below
        the route of another slice. On 1.0.0-rc4 they no longer report shared routes,
        which cannot exist there.
      - The collection no longer changes text inside the strings and comments of a
        blueprint when it writes a version, an id or a count.
      - The first API keys of a cluster with an exporter are refused with the advice
        to run ``monitoring`` first, instead of advice about rotating a key.
      - The old host of a replaced member keeps its own passwords and keys, however
        they are spelled.
      - The role ``aether_tls`` reads the connection options in a play's ``environment``.
      - The time to find JARs grows in proportion to their number. A JAR with an unusual
        name is also found among more than 500 others.
      - With ``aether_graceful``, ``aether_drain=when_possible`` also drains on the
        runbook's API, and a member with a full disk can be removed.
      - '``aether_settings`` can set a value with a tab or a line break, and reports
        no change when it is set already.'
      - '``deploy``, ``undeploy``, ``scale_slices``, ``thresholds`` and ``restore_state``
        warn if no keeper saves their change.'
      - '``restore_state`` no longer reports ``newer_state`` for the file of a blueprint
        that was deleted without ``undeploy``.'
      - '``save_state``, ``full_restart``, ``switchover`` and the keepers no longer
        change configuration overrides. Earlier versions turned tabs, line breaks
        and no-break spaces into blanks, other invisible characters into U+FFFD, and
        the API key into ``********``. If you have such values and have ever restored
        a state, check them with ``aether_settings``, and set them again. Then run
        ``site`` to update all keepers, and ``save_state`` for a new backup.'
      - aether_info - ``check_path`` works with ``endpoints`` that have no ids.
      - deploy - a blueprint or a JAR that cannot be used is refused before any host
        is locked, unless ``aether_release_file`` is set.
      - deploy - refuses a migration whose name Aether would refuse or ignore, and
        two files with one number. They were skipped, and the new version was deployed.
      - deploy - runs a new migration whose number is below the database's version,
        and fails if an applied one has changed. An unchanged repeatable migration
        is no change any more. The first deployment of a JAR after this update lists
        all its migrations; Aether skips those that have run.
      - deploy, migrations - the advice for a hanging migration is to cancel its statement
        and to retry, which runs it once.
      - status, site, verify - name a deployment that was interrupted, and ``verify``
        fails with ``unfinished_deploy``.
      - undeploy - also removes the copy of the previous version that an interrupted
        deployment has left.
      known_issues:
      - Aether can lose single messages, above all when it unloads a subscriber. ``docs/site/lost-messages.md``
        lists the losses that the collection cannot prevent.
      - In a cluster of three, members may have to stop without a drain, as when each
        runs every slice, or one gets a new address. The plan names them. ``switchover``
        avoids such stops.
      - Now and then a drain makes Aether remove a whole application. The playbook
        then fails, and the application is down until the keepers have deployed it
        again.
      - On real nodes of the April candidate, three of six changes missed our limits.
        A growth failed 14 requests, a removal lost 14 messages, and twice a slice
        had only one instance for some seconds. See ``docs/real.md``.
      - On three members, a stale entry of Aether can delay a step by up to 400 seconds.
      - Support of Aether 1.0.0-rc4 is a preview. Few playbooks have run on real nodes
        of it, and ``rehearse`` failed there.
      - With an OPERATOR key on the April builds, each changed blueprint leaves a
        JAR of about 1 KB in the cluster's repository, which Aether cannot delete.
      minor_changes:
      - A cluster in which no slice runs spends no time on drains or load balancers.
      - The plan names each slice with one instance that is down while its member
        stops.
      - The plan of an upgrade says what the canary's trial checks.
      - '``remove_node`` lowers a count that the autoscaler or ``scale_slices`` has
        raised, as far as the blueprint''s own, instead of refusing with ``no_place``.'
      - '``status`` reports a count that the autoscaler has lowered below its blueprint''s,
        and ``site`` raises it again.'
      - aether_artifact, aether_info, aether_state - the option ``allow_open_routes``
        accepts open routes for signed-in users. By default it follows ``aether_deploy_allow``.
      - aether_info - in ``unsettled``, slices with the same problem share a sentence,
        which names members only if their views differ.
      - preflight - names a host whose packets arrive from an address that it does
        not have.
      - preflight - the ``firewall-cmd`` line opens a blocked port only to the hosts
        that need it, instead of to the whole zone.
      - replace_node - a new address beside a growth is planned without drains, instead
        of being refused with ``aether_graceful``.
      - status - reports a packet filter that is missing, or that differs from the
        inventory.
      release_summary: "With hosts and ``aether_jar`` alone, a cluster is now closed
        to strangers, and each member is drained before it stops.\nEarlier versions
        could do four kinds of harm that an update does not undo. Check these first:\n\n-
        **Baselined migrations.** If you have ever used ``aether_migration_baseline``,
        Aether may run that migration again.\n  Before the next deployment, check
        that it has a row in the table ``aether_schema_history``.\n- **Routes under
        public access.** On the April builds, ``aether_app_access: public`` opens
        the routes with ``role:admin``\n  or ``role:service`` to everybody. Run ``status``,
        which names them, and check whether strangers have used them.\n- **Tokens
        in logs.** A token in the query of ``aether_check_path`` was written to logs,
        reports, release files and\n  support bundles. Replace that token.\n- **Backups
        inside the collection.** A path that begins with ``playbook_dir`` led into
        the installed collection, which an\n  update deletes. Move saved states, reports
        and a private CA out of it before you update.\n\nThe sections below have the
        details, and the upgrade step for each changed default.\n"
      removed_features:
      - Names that the manual of 0.14.0 did not show, or showed only as old or without
        effect, are gone. Each now gets the usual answer to an unknown name. They
        are the modules ``aether_config_check``, ``aether_start_check`` and ``aether_start_info``;
        the role ``aether_step`` (use ``aether_roll``); the playbooks ``remove_one``
        and ``remove_plan`` (use ``remove_node``); the variables without the prefix
        ``aether_``, such as ``blueprint`` and ``instances``; ``aether_keeper_packages``,
        and the options and variables of 0.1.0; ``aether_group`` as the node's Unix
        group (use ``aether_user_group``); the value ``unsound`` (use ``unhealthy``);
        the result keys ``sound``, ``voters``, ``has_state`` (of ``aether_node``)
        and ``failure.kinds`` (use ``healthy``, ``ids``, ``in_sync`` and ``failure.kind``);
        the option ``artifacts`` of ``aether_node``; the environment variable ``AETHER_VOTERS``
        (use ``AETHER_MEMBERS``); the metrics ``aether_member_sound``, ``aether_cluster_voters``
        and ``aether_cluster_sound_members`` (use ``aether_member_healthy``, ``aether_cluster_members``
        and ``aether_cluster_healthy_members``); and the filters that no role called.
      - 'The modules and filters that were described as "Part of" a role or a playbook
        are private now, and their names begin with ``_``. Only ``aether_preflight``
        and the filters ``members`` and ``planned`` keep their names. Call the roles
        instead: ``aether_lock`` and ``aether_service`` for the modules of these names,
        and ``aether_preflight`` for ``aether_preflight_info``.'
      security_fixes:
      - 'On the April builds, ``aether_app_access: public`` opens routes with ``role:admin``
        or ``role:service`` to everybody, although the manual said that they reject
        every request. If you have ever used that mode, run ``status``, which now
        names the open routes, and check whether strangers have used them. To close
        them, set ``aether_app_access: api_key``, and run ``rolling_restart``. Deployments,
        restores, switchovers and starts of nodes that would open a protected route
        are now refused.'
      - The April builds apply ``[security.overrides]`` of a blueprint on one member
        only. ``status`` now reports a deployed blueprint with that section, if the
        cluster keeps its file. Check whether you rely on it to protect a route.
      - The command in the reports of ``aether_report_dir`` no longer shows a secret
        that was given with ``-e`` and has a quote or an escape in it, or is short.
        Search your earlier reports for values of ``aether_check_headers`` and for
        passwords, and replace those that you find.
      - The query of ``aether_check_path`` is no longer printed, logged, written to
        ``aether_release_file`` or stored in the cluster. If your path has a token,
        replace that token. Earlier versions have left it in Ansible's logs, in release
        files, in reports and in support bundles. After a failed deployment, it is
        also in the configuration override ``aether-former.*`` until the next version
        is deployed, and in the states that were saved meanwhile.
      - With the default settings, a machine outside of the inventory can no longer
        change a cluster or send packets to its nodes.
      - monitoring - the exporter gets the key of ``aether_api_keys`` that has the
        lowest role, and no longer the ADMIN key of the playbooks. Without TLS, an
        exporter with a key no longer gets the cluster secret. Make sure that the
        list has a VIEWER key, and run ``monitoring``. If you do not trust the monitoring
        host with the ADMIN key that it has had, rotate that key.
      - 'remove_node, replace_node, full_restart - a host that leaves the cluster
        loses the API keys, the cluster secret and the passwords that the collection
        has written there. Its node is then blocked from starting until a playbook
        adds it again. Hosts that you have removed earlier still have these secrets:
        delete ``/etc/aether`` and ``/etc/aether-keeper`` there, or rotate the secrets.'
    fragments:
    - 0.15.0.yml
    - check-path-token.yml
    - exact-values.yml
    - exporter-key.yml
    - graceful-by-default.yml
    - hosts-paths-and-values.yml
    - known-issues.yml
    - limits.yml
    - messages.yml
    - migrations.yml
    - old-names.yml
    - open-routes.yml
    - packet-filter.yml
    - removed-secrets.yml
    - safe-counts.yml
    release_date: '2027-01-08'
  0.16.0:
    changes:
      breaking_changes:
      - A cluster of Aether 1.0.0-rc4 that an earlier version has formed keeps running,
        but no member can join, restart or return until you convert it. These steps
        also work if its ports have turned. (1) Rename ``aether_cluster_secret`` to
        ``aether_previous_cluster_secret``, set a new ``aether_cluster_secret``, and
        remove ``aether_tls``. (2) Run ``full_restart --check``, which prints the
        load balancer's new lines, the routes that will need a key, and the data that
        is lost. (3) Run ``authority``, copy its ``ca.pem`` to the load balancer,
        and give the clients of those routes a key. (4) Run ``full_restart``, with
        ``-e aether_allow_data_loss=true`` if the plan names data, and load the balancer's
        new lines. (5) Remove ``aether_previous_cluster_secret``, replace the keys
        of ``aether_api_keys``, and run ``monitoring`` if you have an exporter. A
        ``switchover`` to a second cluster converts it without a downtime, and loses
        the same data.
      - A cluster with entities, streams or durable topics refuses ``add_node`` while
        its hosts use more than 90 % of their processors. Lower the load, or add ``-e
        aether_allow_overload=true``.
      - A full restart, an upgrade, a switchover and a new forming refuse to lose
        entities, streams or durable topics. So does a cluster that has run, is down
        and has no saved state, because nothing shows whether it had any. To accept
        that loss, add ``-e aether_allow_data_loss=true``.
      - A single value of ``aether_slice_instances``, such as ``80%``, now also scales
        the slices that no blueprint lists, and that Aether adds because other slices
        call them. Run ``scale_slices --check`` to see the new counts. To leave such
        a slice alone, write the variable as a dictionary of the slices that it is
        to scale.
      - A slice that was built for the April builds is refused wherever it would reach
        a cluster, because Aether 1.0.0-rc4 cannot load it. Rebuild it with that version.
      - Aether's autoscaler no longer changes a count that ``aether_slice_instances``
        gives. To keep autoscaling for such a slice, write ``scaleUpThreshold`` or
        ``scaleDownThreshold`` into its blueprint, and run ``deploy``.
      - Every playbook and role but ``uninstall`` refuses the April builds, and ``switchover``
        does so on both sides, also if their nodes are stopped. Stay on 0.15.0, or
        run ``save_state`` with it, form a cluster of 1.0.0-rc4, run ``restore_state``,
        and deploy rebuilt slices. That restore brings back only thresholds, logging
        levels and configuration overrides, and names the applications that must be
        rebuilt. To reuse the hosts, run ``uninstall`` first.
      - For the mean latency, divide ``aether_slice_call_seconds_total`` by the new
        ``aether_slice_timed_calls_total``, because Aether does not time all calls.
      - In ``aether_config``, the section ``cloud`` and the key ``cluster.genesis_voters``
        are refused. Remove them.
      - In ``aether_extra_env``, ``AETHER_API_KEYS``, ``AETHER_API_KEY`` and ``AETHER_CLUSTER_SECRET``
        are refused. Move them to ``aether_api_keys`` and ``aether_cluster_secret``.
      - TLS and API keys are on by default. Until you convert a cluster that runs
        without TLS, set ``aether_tls`` to ``false`` for it.
      - Take the names under "Removed Features" out of your inventory, playbooks and
        alert routes.
      - The Prometheus that ``monitoring`` installs listens only on loopback, and
        restarts once for that. If other hosts such as Grafana read it, first add
        ``--web.listen-address=ADDRESS:9090`` to ``ARGS`` in ``/etc/default/prometheus``
        or ``/etc/sysconfig/prometheus``.
      - The code ``cannot_replace`` now means that the inventory has fewer hosts than
        the cluster has seats. Update the pipelines that match it, or one of the removed
        codes.
      - The hosts' Java needs the module ``jdk.compiler``. If yours lacks it, install
        a JDK, and name its ``java`` in ``aether_java``.
      - The keepers answer ``/`` and ``/balancers`` with 403 unless the packet filter
        admits the caller to the management port. Let load balancers check ``/ready``,
        and add the hosts of your own scripts to ``aether_management_from``.
      - The node's service is enabled and restarts by itself. Remove any timer that
        runs ``site`` to bring nodes back, because it would also start a member that
        you have drained.
      - The playbook ``deploy`` refuses a slice that lacks a section of the configuration
        or needs another version of a library, instead of warning. Correct that, or
        add the refusal's code to ``aether_deploy_allow``.
      - The playbook ``save_state`` fails if the backup lacks a JAR, or if the cluster
        has no application. To accept that, add ``artifact`` or ``nothing`` to ``aether_state_allow``.
      - The playbooks ``remove_node`` and ``replace_node`` delete the saved states
        on a host that has left, if most remaining members have them or later ones.
        To keep an older state, copy it away first. On hosts that left earlier, delete
        the content of ``/var/lib/aether-state`` yourself.
      - The value ``public`` of ``aether_app_access`` is refused together with ``aether_api_keys``,
        because it opens the management API. Use ``api_key``, with which public routes
        need no key.
      - Unless ``aether_api_keys`` has a VIEWER key, the exporter gets one that follows
        from the cluster secret, and no longer a key that can change the cluster.
        Only converted nodes accept it, so run ``monitoring`` after the conversion.
        If ``aether_check_path`` needs an application role, put a VIEWER key with
        that role into ``aether_api_keys``, and set ``aether_monitoring_api_key``
        to it.
      - aether_drain - it needs the member's host in the inventory, and root there.
        Run it on the controller, without ``async``.
      bugfixes:
      - A ``minAvailable`` of your blueprint is no longer taken for a default, and
        lowered, because it stands in the line before ``instances``.
      - A change is refused before any node stops if ``aether_cluster_secret``, ``aether_api_keys``,
        ``aether_tls``, the cluster's name or the JAR differs between the members.
        A lookup that gave each host its own secret stopped a healthy cluster.
      - A count that the autoscaler has changed no longer ends a change of members,
        a save or a restore with ``late_change``, ``newer_state``, ``other_state``,
        ``differs`` or ``overruled``.
      - A management port and a cluster port that are less than 9 apart are refused.
        In a cluster of fewer than nine members they could pass the checks, and Aether
        then refused its configuration.
      - A node with TLS that hangs is reported as hanging, and no longer as refusing
        the connection.
      - A read that Aether answers with "not yet", such as that of the alerts of a
        cluster that has just formed, is repeated for up to 20 seconds. ``rehearse``
        failed there.
      - A saved state no longer has the counts to which the autoscaler has cut slices
        while a member was away. A restore asks for three instances where a state
        has two, instead of failing.
      - A scheduled task that you have paused is paused again in a new version of
        its slice, and after a rollback.
      - A section ``backup`` in ``aether_config`` is refused before any stop if a
        host lacks ``git``, or if the node could not write its path.
      - A state is no longer saved without its paused tasks if the members fail to
        list the scheduled tasks.
      - An empty cluster no longer counts as one with state because of Aether's own
        threshold ``entity.checkpoint.lag.max``, and neither a restore nor a switchover
        removes that threshold.
      - Playbooks, keepers and the exporter follow a plain port when it turns into
        HTTPS. ``status`` and each plan give the hours that are left.
      - The error of a full restart that was rolled back names the entities, streams
        and topics that are lost.
      - The failed migration of an application that is not deployed no longer keeps
        members from restarting. ``migrations`` and ``deploy`` show why a migration
        has failed.
      - The mask ``<redacted>``, which Aether's next release shows for a secret override,
        is never saved or restored as a value. If a saved state has it, give the value
        in ``aether_overrides``.
      - The plan refuses to start a member that is down if another process has one
        of its ports, or if its heap no longer fits the host. Before, only the failed
        start showed that.
      - The playbook ``capacity`` and the exporter count requests to routes with a
        parameter in their path.
      - The playbooks ``recover`` and ``site`` can restore slices with a ``SNAPSHOT``
        version.
      - The preflight refuses more than nine members, and the advice on capacity names
        at most nine.
      - The refusals of a blueprint with ``slices = [...]``, of a name that is too
        long, of a huge number in a blueprint, and of an address such as ``192.0.2.14/24``
        in ``aether_management_from`` name the real reason.
      - The removal of a packet filter waits for a repair that its timer has just
        ordered. That repair could leave a file in ``/run``, or load the table again.
      - With ``aether_tls_before``, ``full_restart`` no longer fails with ``late_change``
        because of JARs that are only on the hosts' disks.
      - aether_blueprint - ``slices[].instances`` is 3 by default, because Aether
        refuses fewer.
      - aether_blueprint, aether_deploy - an API key without the role ADMIN gets the
        refusal ``key``, instead of the error ``no_member_answers``.
      - aether_blueprint, aether_deploy - they no longer warn that ``[security.overrides]``
        hold on one member only. Aether applies them on all members.
      - aether_monitoring - a slow planned reboot raises no alert, and ``AetherMoreSlicesThanNodes``
        no longer begins because a member is down or drained.
      - aether_monitoring - the exporter follows added and moved members under their
        names, reports a lost member that its configuration lacks, and counts the
        restarts of a node that ends before it answers.
      - deploy - a dry run refuses an invalid blueprint, a topic without a subscriber,
        and a route that two slices have.
      - deploy - it keeps the count of a slice that was scaled up, which returned
        to the blueprint's.
      - scale_slices - it refuses fewer than three instances before it sends anything,
        also in a dry run.
      - support_bundle - it waits for slow hosts, as long as the new ``aether_bundle_timeout``
        says. An automatic bundle no longer ends after a minute, says why it has failed,
        and does not follow a refusal before any change.
      known_issues:
      - Every API key can still read the database passwords in a node's configuration.
        ``docs/site/known-problems.md`` lists this and the other faults of Aether
        1.0.0-rc4.
      - No backup has entities, streams or durable topics, and writes to them can
        fail while a member joins or stops. Let your clients retry.
      - The admission adapter uses a hook that Aether means for its own tests. Aether's
        makers do not support this use.
      major_changes:
      - A node returns by itself after a crash or a reboot. A cluster that has halted
        forms again by itself if all its hosts are up, and its applications have no
        entities, streams or durable topics.
      - Health includes the copies of entities, streams and durable topics. ``status``
        names each partition that is not served or lacks a copy, the end of a change
        waits for all copies, and ``site`` restarts a member whose copy is damaged.
      - The playbooks ``add_node``, ``remove_node``, ``replace_node``, ``rolling_restart``
        and ``rolling_reboot`` change the members of Aether 1.0.0-rc4 while the cluster
        runs, and keep its entities, streams and durable topics. There is no longer
        a limit of one replacement. For that, each node gets an admission adapter.
      minor_changes:
      - A full restart changes the secret of a cluster with TLS, given ``aether_previous_cluster_secret``.
        The modules have the option ``previous_cluster_secret`` for that.
      - A node that gets no seat in time is reported with the components that it waits
        for, and with the load of its host. The next run restarts founders that have
        not become ready.
      - A placeholder in the sections ``database`` and ``scheduling`` of ``aether_config``
        is refused before a node starts, like any other.
      - A play with the role ``aether_roll`` forms, grows and restarts a cluster of
        Aether 1.0.0-rc4.
      - A section of ``aether_config`` whose name resembles one of the node gets a
        warning.
      - An ``upgrade`` from Aether 1.0.0-rc4 to a later version is refused while ``[backup]``
        is enabled, because the next release cannot read that backup. Remove the section
        for the upgrade, and give it a new ``path`` and ``remote`` afterwards.
      - An instance no longer counts as active if its member is dead, or has not loaded
        it. Messages about instances no longer name the view of single members, because
        Aether's leader answers for all.
      - Before any node stops, ``upgrade`` and ``switchover`` ask the new JAR whether
        it accepts the blueprints and the streams that the slices declare, and whether
        it still has the methods that they call. ``aether_scratch_node=false`` skips
        this, too.
      - If a new cluster needs a host that does not answer, ``status`` and the refusal
        print the command that goes on without it.
      - In a pipe or a job's log, the callback ``progress`` says every 10 seconds
        which task still runs.
      - The collection follows Aether's next release in its events, its seats, its
        answer to a wrong API key, its validation of blueprints, and its exit codes
        70 and 75.
      - The default of ``aether_ready_timeout`` is 120 seconds everywhere, as it was
        for the step of a member.
      - The line ``version`` of a blueprint is no longer sent. The Maven plugin of
        Aether 1.0.0-rc4 writes it, no node reads it, and the next release refuses
        it.
      - The playbook ``authority`` writes the certificate of the cluster's CA, and
        what Aether's CLI needs, into ``aether_access_dir``. The entry point ``trust``
        of the role ``aether_tls`` gives that certificate to a load balancer, as ``aether_tls_trust_path``.
      - The refusal ``member_count`` says how to get a number of members that Aether
        runs with.
      - The removal of a slice whose node keeps it loaded fails after its timeout.
      - aether_drain - ``state=active`` starts a drained member of Aether 1.0.0-rc4
        again, and ``hold=false`` and ``make_room=true`` are accepted.
      - aether_info - ``document.metrics`` lists only the members that answer.
      - aether_monitoring - the new metrics ``aether_cluster_data_whole``, ``aether_data_finding``
        and ``aether_operator_warning``, and the new alerts ``AetherCopiesMissing``,
        ``AetherPartitionNotServed`` and ``AetherCriticalWarning``, report the copies
        of data and Aether's own critical warnings.
      - aether_node - it starts and restarts a member of Aether 1.0.0-rc4 without
        a plan.
      - aether_quorum_check - ``require=complete`` and ``without`` also check the
        copies of data.
      - deploy - it refuses what is wrong with the build itself before it takes the
        lock, also with ``aether_release_file``, and when another playbook imports
        it.
      - deploy - its last lines repeat each warning, and name the routes that need
        an API key.
      - quickstart - it grows three members of 1.0.0-rc4 to five under traffic, with
        TLS and API keys. ``bin/quickstart PATH`` does that with a real JAR.
      - rehearse - it tries the admission adapter, a growth, a restart, a removal
        and the copies of a stream.
      - remove_node - it lowers the instance counts after its last step.
      - status - it shows the open critical warnings of Aether's event log, the secret
        overrides that a restore has left out, and the new hosts that the packet filters
        admit for ten minutes.
      - uninstall - if a second node reads the JARs of the first through a link that
        version 0.7.0 has made, that folder stays, like any other shared one. It is
        no longer copied.
      release_summary: "**If you run Aether 1.0.0-rc4 with an earlier version of the
        collection, act now:**\n\n- **Your plain ports turn into HTTPS.** Without
        TLS, each node speaks only HTTPS on both HTTP ports\n  67 hours after its
        start, and plain clients and load balancers then fail. TLS is now the default.\n-
        **Any API key could read the cluster secret** and the other keys. Without
        keys, every caller of\n  the management port could. Set a new secret, and
        replace your keys after the conversion.\n- **Convert your cluster**, by one
        ``full_restart`` or one ``switchover``. That gives it TLS and the\n  new secret,
        also if its ports have turned. Until then, no member can join, restart or
        return. The\n  conversion loses entities, streams and durable topics. Its
        steps are in the porting guide below,\n  and in ``docs/site/upgrade-the-collection.md``.\n\n**The
        April builds are no longer supported.** These are Aether 1.0.0-alpha and the
        tag\n``v1.0.0-rc1-candidate``. Stay on 0.15.0, or move to 1.0.0-rc4 as the
        porting guide says.\n\nWith this release, a cluster of 1.0.0-rc4 on your own
        hosts grows, shrinks and restarts while it\nserves. On Aether's next release
        (commit 0b36acc417), ``upgrade``, ``switchover``, ``add_node``,\n``rolling_restart``,
        a crash, ``replace_node`` and ``remove_node`` have run on real nodes.\n"
      removed_features:
      - Certificate files and the private CA. That removes the entry points ``authority``
        and ``from_authority`` of the role ``aether_tls``, and ``aether_tls_ca``,
        ``aether_tls_cert``, ``aether_tls_key``, ``aether_tls_own_ca``, ``aether_tls_ca_passphrase``,
        ``aether_tls_ca_name``, ``aether_tls_ca_days``, ``aether_tls_days``, ``aether_tls_renew_days``
        and ``aether_tls_cryptography_package``. All certificates follow from the
        cluster secret.
      - The API of the runbook, whose paths exist in no release of Aether. That removes
        the values ``v1`` and ``runbook`` of the option ``api``, of ``aether_api``
        and of ``aether_monitoring_api``. The manual has a page with the playbook
        and Aether's real request for each step of the runbook.
      - The client certificate that ``cluster_secret`` made, because no node asks
        for one. For a proxy that does, use ``client_cert`` and ``client_key``.
      - The error codes ``called_off``, ``cannot_form``, ``certificate``, ``config_dropped``,
        ``connected_stranger``, ``cut_off``, ``deployment``, ``gossip_port_taken``,
        ``idle_member``, ``intent``, ``late_section``, ``leader_list``, ``majority``,
        ``needs_old_id``, ``no_cli``, ``no_factory``, ``no_margin_kept``, ``no_meaning``,
        ``no_order``, ``no_own_ca``, ``no_rolling_reboot``, ``no_tls``, ``node_override``,
        ``not_a_member``, ``not_active``, ``not_drained``, ``not_prepared``, ``not_understood``,
        ``one_replacement``, ``only_copy``, ``open_route``, ``others``, ``out_of_sync``,
        ``outdated_node``, ``peers_dropped``, ``peers_invented``, ``random_id``, ``replacing``,
        ``routes_at_risk``, ``scheduled_task``, ``security_overrides``, ``small``,
        ``small_heap``, ``split``, ``too_many``, ``values``, ``would_change`` and
        ``writes_hang``.
      - The keepers' repairs and restarts of their nodes, which only the April builds
        needed.
      - The link between a new node's repository and ``~/.m2/repository`` of its user.
        Existing links keep working.
      - The module ``aether_routes``.
      - The option ``retired`` of all modules, and the environment variable ``AETHER_RETIRED``.
      - The playbook ``adopt``, with ``aether_adopt_accept`` and ``aether_change=adopt``.
      - The variable ``aether_drain``. Instead of ``never``, set ``aether_graceful``
        to ``false``.
      - The variables ``aether_allow_closed_routes``, ``aether_allow_even``, ``aether_allow_large``,
        ``aether_allow_lost_routes``, ``aether_allow_small``, ``aether_cli``, ``aether_cluster_protocol``,
        ``aether_drain_allow``, ``aether_drain_timeout``, ``aether_keep_lists``, ``aether_make_room``,
        ``aether_migration_baseline``, ``aether_migration_version``, ``aether_monitoring_drain``,
        ``aether_repeated_replacements``, ``aether_restart_sec``, ``aether_stand_in``,
        ``aether_sync_attempts`` and ``aether_sync_interval_ms``, and the group ``aether_retired``.
      - aether_application - the options ``baseline``, ``version`` and ``allow``.
      - aether_artifact - the option ``allow_open_routes``, and the result ``not_on_disks``.
      - aether_blueprint - the options ``cli`` and ``allow_lost_routes``, and the
        result ``restart``.
      - aether_blueprint, aether_deploy - the choices ``late_section``, ``no_factory``,
        ``only_instance``, ``open_route``, ``scheduled_task``, ``small_heap`` and
        ``values`` of ``allow``.
      - aether_capacity_info - the result ``history``.
      - aether_deploy - the options ``stand_in`` and ``allow_closed_routes``.
      - aether_drain - the options ``intent_path`` and ``intents``, and the result
        ``intent``. With ``state=settled``, it does nothing, and returns neither ``cluster``
        nor ``quorum``.
      - aether_info - the options ``moved`` and ``allow_open_routes``, and the results
        ``routes.open`` and ``routes.extra_instances``.
      - aether_monitoring - the alert ``AetherDrainStuck``, and the metric ``aether_member_lifecycle_since_timestamp_seconds``.
      - aether_node - the option ``attempts``, and the result ``unfinished``.
      - aether_preflight - the option ``allow_even``.
      - aether_state - the option ``allow_open_routes``.
      - quickstart - the options ``--api``, ``--release``, ``--tls``, ``--jar``, ``--blueprint``
        and ``--path``.
      security_fixes:
      - Each host repairs a packet filter that was changed or removed with ``nft``
        within a minute, and ``status`` and ``site`` compare the whole table. The
        filter also closes the management port for UDP. After the upgrade of the collection,
        ``status`` reports the previous filter as changed. Run ``site``, which restarts
        no node for that.
      - On Aether 1.0.0-rc4, every API key could read the cluster secret and the other
        keys, and without keys every caller of the management port could. Nodes now
        read both from files. Give your cluster a new secret when you convert it,
        and replace its keys afterwards.
      - Strangers no longer read the members' addresses on the keepers' port, unless
        ``aether_firewall`` is ``false``.
      - The exporter no longer gets the cluster secret.
      - The first leader of a cluster printed the ADMIN key into its journal. The
        admission adapter hides it. The new secret of the conversion makes the printed
        key useless.
    fragments:
    - 0.16.0.yml
    release_date: '2027-01-09'
