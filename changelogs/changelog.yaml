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
