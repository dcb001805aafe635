ancestor: null
releases:
  0.1.0:
    changes:
      release_summary: Forms a cluster on systemd hosts; adds, removes, replaces and
        restarts members with a quorum check before each step; scales slices.
    modules:
    - description: Put the JAR of a slice where the members look for it
      name: aether_artifact
      namespace: ''
    - description: Scale a slice, or apply or delete a blueprint, and wait until that
        is done
      name: aether_blueprint
      namespace: ''
    - description: Check a node's configuration before it is written
      name: aether_config_check
      namespace: ''
    - description: Drain a node, or put it back on duty
      name: aether_drain
      namespace: ''
    - description: Look at the members, the leader, the slices and the load of a cluster,
        and wait for conditions
      name: aether_info
      namespace: ''
    - description: Restart, start or stop a node safely, or wait until it is a member
      name: aether_node
      namespace: ''
    - description: Fail unless the cluster has a majority, or is complete
      name: aether_quorum_check
      namespace: ''
    - description: For older plays - fail if a node runs without parts of its configuration
      name: aether_start_check
      namespace: ''
    release_date: '2026-11-28'
  0.10.0:
    changes:
      breaking_changes:
      - If you need the previous value of ``aether_cpu_usage_ratio``, use ``aether_host_load_ratio``.
      - In results, ``cpu`` is the node's own share of its cores, and ``latency``
        is null without calls. ``docs/site/write-your-own-playbook.md`` says how to
        compare it.
      - 'Keep ``serial: 1`` in plays that restart members with ``aether_node``, until
        every controller has this version.'
      - Private task files have gone, namely ``check_settings.yml`` of ``aether_install``,
        ``after_install.yml`` of ``aether_plan``, and ``begin.yml`` and ``end.yml``
        of ``aether_roll``. Use the whole role instead.
      - The advice ``scale_out`` of ``capacity`` may mean more instances on the same
        nodes. In pipelines, read ``advice.nodes`` and ``advice.instances``.
      - The playbooks refuse Aether 2.0 and later.
      - The role ``aether_roll`` restarts a node whose systemd drop-in has changed
        since its start. Run your play with ``--check`` first.
      - The roles that can stop a member refuse keywords that defeat their checks,
        and ``aether_reboot`` refuses several running members at once. Change your
        play as the message says.
      - '``status`` and each scrape of the exporter request ``aether_check_path``
        on every member. Choose a path that changes nothing in the application.'
      bugfixes:
      - A binary certificate file in a vault no longer causes a deprecation warning.
      - A canary that has run no slice says so in a warning.
      - A drop-in that has changed since the node started is drift, also if it sets
        no environment variable. Role ``aether_roll`` restarts that node once.
      - A dry run says that new nodes would be started, and raises no alarm because
        they do not run.
      - A graceful ``add_node`` restores lowered instance counts as soon as the next
        drain has room. From three to five members, only the leader's restart lacks
        an instance. A member stays in the load balancer while room is made for its
        slices, except with ``aether_before_member``, ``aether_drain=always`` or a
        reboot.
      - A graceful step no longer gives up its drain while Aether moves a stale entry.
        The member then stopped with a running slice.
      - A host that hangs no longer causes a deprecation warning in ``status`` and
        ``support_bundle``.
      - A key or certificate whose lines YAML had folded passed the checks, and no
        node could read it. It is now written as plain PEM, or refused. The checks
        use the bytes that are written.
      - A module names an unusable variable, such as ``aether_keeper_dir``, and no
        longer calls it an unexpected error.
      - Aether 2.0 and later is refused by its name. It was operated like 1.0.0-rc4.
      - After a failed drain, and before the leader stops, each repair is tried even
        if another one fails. Each failure is printed with its cause.
      - An ansible-core in which the running play cannot be found is refused. Variables
        of included roles were missed in silence.
      - If the cluster lists nodes for which a task has no endpoint, the task names
        them, and no longer says that they are no members.
      - Messages name the right conversion for Java keystores, UTF-16, PKCS#7 and
        PKCS#12 with old ciphers. They no longer advise ``ansible-vault`` for keys
        that cannot be read from it.
      - Modules ask ``systemctl`` which start of a node runs, and no longer read systemd's
        private files.
      - The ``aether_instance`` of an earlier role or playbook no longer decides which
        ports a module asks.
      - The advice for expired certificates stopped one member after the other. It
        now names a rolling restart that renews them, and ``status`` prints the command.
        An expired authority has its own advice.
      - The collection works without its folder ``docs``, which distributions remove
        from their packages.
      - The refusal ``overload`` measures a second time, and no longer expects the
        load of other processes to move between hosts.
      - With ``--diff``, the code of the keeper or the exporter takes one line.
      - With cryptography below 40, another certificate authority of the same name
        is no longer trusted.
      - With the API of the scaling runbook, an entry of ``/slices`` needs only ``nodeId``,
        and a node may run several instances of a slice. A node without slices gets
        its drain request, too. An endpoint without an id takes it from the name of
        its host.
      - '``add_node``, ``replace_node`` and the roles start a new member''s keeper
        in its own step, and with ``aether_graceful`` wait until the load balancers
        that check it use it. Before, instances moved to members that got no traffic.'
      - '``status`` says when it cannot read the certificate files, and so has not
        compared them.'
      - aether_blueprint - without ``run_once``, the hosts of a play take turns, so
        only the first one sends the change.
      - aether_drain - only the blueprint's own minimum limits ``make_room``. It also
        works after the autoscaler has raised a count, and while other members are
        drained.
      - aether_drain - the hosts of a play take turns, so each check sees the drains
        before it. With ``poll=0`` that is impossible, so a drain on several hosts
        or in a loop is refused.
      - aether_host_info, aether_preflight_info - cores and memory respect the limits
        of cgroups.
      - aether_install - accept the parameter ``aether_keep_releases`` beside ``aether_plan``
        again.
      - aether_monitoring - ``AetherLatencyRising`` notices a slowdown after any uptime,
        and names the slice.
      - aether_monitoring - ``AetherScaleOut`` waits for the whole ``aether_monitoring_window``.
        ``AetherScaleIn`` stays silent if a member is busy or unhealthy, a slice is
        slow, or the remaining members have no room for its instances.
      - aether_monitoring - ``aether_cpu_usage_ratio`` is the node's own usage, and
        no longer the load average of its host. ``aether_request_latency_seconds``
        is the mean since the previous scrape, not since the node's start, and is
        absent without calls.
      - aether_node - in a play without ``serial``, for example as a handler, all
        members restarted at the same time. Now they take turns, and after a member
        that does not come back no other stops.
      - aether_node - the task keyword ``timeout`` no longer ends a task between the
        stop of the leader and its start.
      - aether_reboot - the role checks the quorum before it reboots a running member,
        and waits until that is back. It refuses to reboot several running members
        at once.
      - aether_roll - ``aether_window`` works with the strategies ``free`` and ``host_pinned``.
      - aether_roll - between two hosts, demand every member that was healthy in the
        plan. A restart handler of the play could cost the majority.
      - aether_roll, aether_plan - follow ``order`` and ``when``, also in a play for
        ``all``, and work in a loop of ``include_role``. ``ignore_errors`` no longer
        switches their checks off.
      - aether_roll, aether_plan - refuse keywords and options that cannot work before
        the lock is taken, such as ``check_mode``, ``delegate_to``, a shuffled order,
        or a later batch of several hosts.
      - aether_roll, site - succeed with a warning if ``--limit`` leaves out a member
        that is down.
      - aether_tls - a refusal also stops a play with ``ignore_errors``.
      - aether_tls - the role says when it leaves the files of a running node to ``aether_roll``.
      - capacity - do not count new garbage as used heap, and do not add heaps up
        before scaling in.
      - capacity - look for rising latency in the whole window, and ignore less than
        20 ms.
      - capacity - no longer warn that a callback has failed.
      - capacity, aether_capacity_info, aether_info, aether_plan_info - compute requests,
        latency and the node's own CPU from counters. They were Aether's sums and
        means since its start, and the load of the whole host. Without calls, the
        latency is null.
      - restore_state - a minimum that the autoscaler has raised no longer fails the
        restore of a lower count.
      - scale_slices - an outdated note of extra instances no longer undoes a higher
        count.
      - status - name the cause if nodes run with ``--peers=HOST:PORT``, or with an
        id that their peer list lacks, instead of advising ``adopt`` and ``recover``.
      - thresholds - say that the April builds evaluate thresholds only while a dashboard
        is connected.
      known_issues:
      - From three to five members, a slice lacks one instance while the leader restarts.
        A busy application fails requests then.
      - On the April builds, each unload can lose messages, and more instances mean
        more unloads in a removal. ``docs/real.md`` has the figures. Use ``switchover``
        if you cannot afford that.
      minor_changes:
      - Plans and ``status`` name each setting that a restart adds, changes or removes,
        with secrets by name only. ``aether_host_info`` returns ``setting_digests``
        for that.
      - The plan of a change names the steps in which the fewest instances serve,
        and the CPU that follows.
      - The playbooks that change members need less time for each task and each step.
      - The systemd units and the alert rules are templates in the roles ``aether_service``,
        ``aether_keeper`` and ``aether_monitoring``. No node restarts for this.
      - The variable ``aether_slice_instances`` lets instance counts follow the members,
        such as ``80%``. ``add_node``, ``site`` and the roles raise to it, ``remove_node``
        lowers first, ``deploy``, ``switchover`` and ``scale_slices`` use it, and
        ``status`` reports fewer instances.
      - aether_blueprint, aether_deploy, aether_info, aether_plan_info - the new option
        ``slice_instances`` takes the same values.
      - aether_blueprint, aether_drain, aether_node, aether_quorum_check - the documentation
        begins with the common case, and marks the options that only the collection
        sets or that have no effect.
      - aether_install, aether_tls, aether_roll - a play that changes nothing runs
        about half as many tasks. Where the roles follow each other in ``roles``,
        they verify the JAR once, and share the inspection of the host.
      - aether_monitoring - new metrics ``aether_slice_calls_total``, ``aether_slice_call_seconds_total``,
        ``aether_cpu_seconds_total``, ``aether_cpu_cores`` and ``aether_host_load_ratio``.
      - aether_monitoring - with ``aether_check_path``, the exporter asks the application
        on each member at each scrape, and ``AetherApplicationFailing`` fires when
        it fails.
      - capacity, aether_capacity_info - advise more instances on free members before
        more nodes, and print the commands. The action is then ``scale_out`` with
        an unchanged number of nodes.
      - capacity, aether_capacity_info - show calls a second and mean latency for
        each slice, and the host's CPU beside the node's.
      - deploy, switchover - warn before a blueprint lowers an instance count.
      - status, aether_info - with ``aether_check_path`` (option ``check_path``),
        ask the application on each member, and name its error. A port that cannot
        be reached is reported as not checked.
      release_summary: '**With 0.9.0, aether_node restarted all members at once in
        a play without serial**, for example as a

        handler. That can lose the cluster''s state. Members now take turns.


        **The request rate and the latency of 0.9.0 were wrong**: they were a sum
        and a mean since the node''s

        start. Run ``capacity`` again if you have sized a cluster by them, and ``monitoring``
        for the corrected alerts.


        New members add capacity if you set ``aether_slice_instances``. ``docs/site/upgrade-the-collection.md``

        has the steps. Support of Aether 1.0.0-rc4 is a preview that has run only
        on simulated nodes.

        '
    fragments:
    - alerts.yml
    - capacity-while-growing.yml
    - certificates.yml
    - each-thing-once.yml
    - failed-repairs.yml
    - keywords-of-plays.yml
    - later-versions.yml
    - module-documentation.yml
    - one-member-at-a-time.yml
    - runbook-answers.yml
    - settings-of-a-restart.yml
    - slice-instances.yml
    - stale-entry-drain.yml
    - summary.yml
    - templates-and-settings.yml
    - true-load.yml
    release_date: '2027-01-01'
  0.11.0:
    changes:
      breaking_changes:
      - Check that your Alertmanager sends the new critical alert ``AetherMemberRestarting``
        to the right people.
      - Pages of the manual have new names, so change your links and ``aether_monitoring_runbook_url``.
        ``add-a-node`` is ``add-nodes``, ``blue-green`` is ``blue-green-switchover``,
        ``checklist`` is ``production-checklist``, ``compare-hosts`` is ``configuration-drift``,
        ``figures`` is ``benchmarks``, ``jobs`` is ``awx-and-pipelines``, ``jump-host``
        is ``bastion``, ``messages`` is ``error-codes``, ``plays`` is ``playbooks``,
        ``release-an-application`` is ``deploy-an-application``, ``remove-a-node``
        is ``remove-members``, ``replace-a-node`` is ``replace-a-dead-host``, ``restart``
        is ``rolling-restart``, ``routes`` is ``lost-routes``, ``subscriptions`` is
        ``lost-messages``, ``watch-it`` is ``monitoring``, ``when-a-play-stops`` is
        ``troubleshooting``, ``when-to-scale`` is ``capacity-planning``, ``write-your-own-play``
        is ``write-your-own-playbook``.
      - Progress lines and many messages have new words. In pipelines, look for the
        code, not for the sentence.
      - The plan refuses what a step used to fail on, such as ``last_in_balancer``.
        Look for such a code among the plan's refusals, too.
      - The playbook ``keeper`` refuses an inventory that lacks members, because such
        keepers may not find the majority. If a host is gone for good, replace or
        remove its member first.
      - Three codes differ if the inventory lacks members, so add the new ones to
        your pipelines. ``lost_majority`` is ``unconfirmed_majority`` if those members
        run. In ``status``, ``not_removed`` is ``not_in_inventory`` if they run, and
        ``not_replaced`` if they need a replacement. ``lost_for_good`` is ``lost_members``
        or ``lost_hosts``.
      - With ``aether_graceful``, ``replace_node`` refuses to give a member a new
        address and to grow the cluster in one run. Replace the member first, and
        then run ``add_node``.
      - With ``aether_graceful``, add new hosts to your load balancer before ``add_node``.
        Your hooks can run twice for the first new node, with the ``aether_action``
        ``start`` and later with ``restart``.
      bugfixes:
      - A dry run that has steps ends with what it would do. That of a removal no
        longer reports the members that are to leave as missing in the inventory.
      - A serial play verifies the cluster and releases the lock also if a condition
        with ``default()`` or ``is defined`` on facts skips its last host.
      - A slice that does not reach its count no longer holds back the others, when
        counts are raised or restored. The error says which slices were scaled, which
        slice lacks instances, and what to run.
      - Below a memory limit, all cached files count as available. ``switchover``
        found too little memory in a container with a warm page cache.
      - The documentation promised that a network failure during a resize can never
        leave two sides that both commit. That is possible for 18 seconds or more.
      - The plan refuses what a later step would have refused after other members
        were changed. That is a drain of ``aether_drain=always`` that would find no
        room or meet the only instance of a slice, the stop of the only member that
        a load balancer checks, and a malformed ``aether_check_path`` or ``aether_check_headers``.
      - The reference pages of the built manual no longer show a red error box above
        their content.
      - The role ``aether_install`` follows ``ignore_unreachable`` and ``ignore_errors``
        again, except for a refused JAR or variable. ``aether_tls`` follows ``ignore_unreachable``.
      - The role ``aether_preflight`` works with the strategies ``free`` and ``host_pinned``
        again.
      - 'With ``--check``, the roles only warn of ``--step``, ``order: shuffle``,
        ``delegate_to`` and ``connection: local``, because a dry run stops no member.'
      - With an inventory that lacks running members, ``status`` and the refusals
        first say that it may be outdated. They no longer report a lost majority or
        another cluster, and no longer advise ``recover``. A quorum check that lacks
        the leader's answer has the code ``unconfirmed_majority``.
      - '``adopt`` derives the heap of a node without ``-Xmx`` from the memory limit
        of its process.'
      - '``aether_drain`` works with ``poll: 0`` again. Where a play could start several
        drains, the task returns only when its job has ended, so that no two overlap.'
      - '``aether_slice_instances`` accepts ``3.0``, which Jinja''s ``round`` and
        ``/`` give. For a name with capital letters, the refusal gives the right spelling.'
      - '``status`` and ``monitoring`` no longer fail if ``aether_check_path`` or
        ``aether_check_headers`` is malformed, or needs a vault that is not loaded.
        They say that the application is not checked, and why. ``status`` treats ``aether_slice_instances``
        in the same way.'
      - '``status``, ``monitoring``, ``capacity`` and ``verify`` no longer fail over
        an unreadable ``aether_report_dir`` or ``aether_artifacts_dir``, because they
        write nothing there. ``capacity`` no longer reads the settings of the JAR.'
      - add_node - a growth by way of a size in between no longer stops when a new
        id sorts first, and its new members are drained before they restart.
      - aether_monitoring - ``AetherLatencyRising`` now pauses from the beginning
        of a playbook, and not only from the first stop of a member.
      - aether_monitoring - ``add_node``, ``remove_node`` and ``replace_node`` no
        longer raise critical alerts. The exporter takes the members from their peer
        lists, and the addresses of new members from the keepers. Run ``keeper`` and
        ``monitoring`` once after this upgrade.
      - aether_monitoring - a member that misses polls now still raises its alerts
        for CPU, heap, health, latency, certificate, routes and application. Each
        missed poll reset their wait.
      - aether_monitoring - the default waits grow with ``aether_monitoring_interval``.
        At 60 s, one bad poll fired ``AetherQuorumLost``, and at 600 s most alerts
        never fired.
      - aether_monitoring - with keepers, ``aether_cpu_usage_ratio`` is the share
        of a node's ``CPUQuota``, which was rounded up to whole cores.
      - keeper - a keeper that does not know the leader no longer takes the majority
        for lost and restarts its healthy node. The playbook refuses an inventory
        that lacks members.
      - preflight - where a firewall blocks the cluster port of a running node, the
        message and its ``firewall-cmd`` line also name the gossip port, which cannot
        be tested.
      - recover - no longer refuses with ``still_alive`` for minutes if the leader
        is among the lost members. It makes the remaining members notice the loss.
      - recover - restores the keepers' saved state also if half of the hosts or more
        are new. It reported success, and left the cluster empty.
      - replace_node - a member of three is replaced under its old id at a new address
        also with ``aether_graceful``, hooks, ``aether_drain`` or ``aether_pause``.
        One other member restarts directly after the new node's start, without a drain,
        and the plan says so. Its load balancer and before-hook come earlier, and
        those of the new node come last, in steps with the new actions ``prepare``
        and ``finish``.
      - replace_node - raises the counts to ``aether_slice_instances`` at its end,
        because the autoscaler can lower them while a member is away.
      - replace_node - with drains, it refuses before the first step to combine a
        new address with further new hosts. The members would cut the new node off.
      - replace_node - with five or more members, the others learn the new address
        before the new node starts, so that they no longer cut it off.
      - site - warns if the cluster starts empty because too few hosts have a saved
        state, and prints the options for ``restore_state``.
      minor_changes:
      - The documentation of the main modules begins with their common use, and links
        to related modules.
      - The findings of ``status`` and the most common refusals say "playbook", and
        give their reasons. A misspelt variable is reported as unknown, with a question
        about the likely name. Codes and results keep their names.
      - The findings of ``status`` and the tables of members and slices fit a terminal
        of 80 columns.
      - The manual has a page of concepts, and its pages for tasks have numbered steps
        and say what to do if a playbook fails. The page on the first cluster now
        has every command.
      - The manual's page of variables is grouped by topic, and begins with the twelve
        variables that most people need.
      - While all is well, a wait says what it waits for, such as ``Waiting for n1
        to go on duty.`` After 30 seconds it also says what is missing. A step ends
        with ``Step 1 of 5 done`` and its duration.
      - '``deploy`` prints each warning once. The result ``remarks`` still has all
        of them.'
      - add_node - with ``aether_graceful``, a new node now starts before any member
        stops if a slice runs on every member. No instance count is lowered any more.
        That node restarts once more at the end, so its hooks run for a start and
        for a restart. If it does not get in sync, the playbook continues in the previous
        order.
      - add_node and the roles - with ``aether_graceful``, the counts of ``aether_slice_instances``
        rise as the new nodes join, as far as the remaining drains allow.
      - aether_host_info - the new result ``crashes`` counts the node's recent crashes.
      - aether_lock - the new option ``leaving`` names the members that a run removes
        or replaces, so that their stop raises no alert.
      - aether_monitoring - the new critical alert ``AetherMemberRestarting`` fires
        for a member that has restarted three times in 15 minutes without a playbook.
        The new metrics are ``aether_member_restarts_total`` and ``aether_cluster_locked``.
      - aether_monitoring - the new metric ``aether_member_unasked`` is 1 for a member
        that counts as up only because the others are connected to it.
      - aether_plan_info - the option ``new_node_first`` asks for that order.
      - remove_node - the last lines name the hosts to take out of the inventory.
      - remove_node, full_restart, recover - with ``aether_remove_dead``, an id from
        the members' peer lists is enough. The inventory need not list the dead host.
      - status - advises ``replace_node`` when a member is gone and the inventory
        has a new host, and says when that host needs ``aether_node_id``. The advised
        ``remove_node`` has ``aether_remove_dead``, and is advised only for members
        that do not run.
      - status - names a member that systemd has restarted twice or more in the last
        30 minutes, with the command that shows its log.
      release_summary: 'With ``aether_graceful``, ``add_node`` starts a new node first
        where it can, so that a busy cluster

        keeps its capacity while it grows. Add the new hosts to your load balancer
        before the run. The

        playbooks and the alerts follow inventories whose hosts come and go. The manual
        and the messages

        are rewritten, and all codes, variables and results keep their names.


        **Keepers of earlier versions could restart healthy nodes** if they did not
        know the leader. Run

        ``site`` and ``monitoring`` once after the upgrade. No node restarts for that.


        **Do not run recover of earlier versions with new hosts.** It could leave
        the cluster empty.


        ``docs/site/upgrade-the-collection.md`` has the steps. Support of Aether 1.0.0-rc4
        is a preview that

        has run only on simulated nodes.

        '
    fragments:
    - alerts-describe-periods.yml
    - changing-inventories.yml
    - clearer-refusals.yml
    - exporter-follows-members.yml
    - firewall-gossip.yml
    - harmless-keywords.yml
    - manual.yml
    - narrow-terminals.yml
    - new-node-first.yml
    - progress-lines.yml
    - reference.yml
    - refusals-before-step-1.yml
    - replace-at-new-address.yml
    - status-names-crashes.yml
    - summary.yml
    - unreadable-settings.yml
    release_date: '2027-01-02'
  0.12.0:
    changes:
      breaking_changes:
      - A graceful ``remove_node`` can end with ``routes_at_risk`` before any member
        stops. To remove the members all the same, set ``aether_allow_lost_routes``.
      - An ``upgrade`` to a build that the hosts have got earlier has no canary trial.
        To try that build on one member first, use ``--limit``.
      - An alert whose wait in ``aether_monitoring_for`` is shorter than four intervals
        bridges no missed polls. If it has to bridge them, set a longer wait.
      - Check that your Alertmanager sends the new critical alert ``AetherMemberFlapping``
        to the right people.
      - On the April builds, Aether's own API and command line refuse a count below
        that of ``aether_slice_instances``. Lower it with ``scale_slices``, or write
        a ``minAvailable`` into the blueprint.
      - '``recover`` and ``restore_state`` refuse with ``several_states`` if they
        cannot tell which state is the newest. Run the printed command for the state
        that you want.'
      - '``site`` fails with ``lost_state`` if it leaves a cluster without an application
        that a host has saved. Before you reuse a host for a new cluster of the same
        name, run ``uninstall`` there.'
      - '``status`` names a member''s crashes for 30 minutes, also after a restart.
        Wait that long after a repair, before a pipeline demands an empty ``attention``.'
      bugfixes:
      - A repair that applies a blueprint again no longer leaves a scaled slice at
        one instance if the blueprint only calls that slice.
      - After an empty start, ``restore_state`` chose the empty state, and a keeper
        could delete the only good one. A lost state now stays until you restore it,
        or discard it with ``aether_state_discard``. ``status`` prints both commands.
      - After an interrupted ``recover``, the messages advised ``full_restart``, which
        left the cluster empty. They now name the interrupted playbook, and ``full_restart``
        finishes a recovery, too.
      - Keepers no longer save the intermediate instance counts of a playbook, which
        pushed out older states. They also no longer take a resize for a new start
        of the cluster.
      - On 1.0.0-alpha and the April candidate, Aether's autoscaler no longer undoes
        the counts of ``aether_slice_instances`` when the load falls, which lost messages.
        Each count is now also the slice's minimum, unless the blueprint has a ``minAvailable``.
        Run ``site`` once to set the minimums of a running cluster. Playbooks and
        modules lower them where needed, for which an API key needs the role ADMIN.
      - Progress lines name the instance counts that were reached, and the member
        that a task waits for to go on duty.
      - The last quorum check of a change also fails the run if its module ends without
        a verdict.
      - The line ``Changed`` at the end of a run names only the steps that were done.
      - The page ``watch-it.md``, to which alerts may link, is back and leads to ``monitoring.md``.
        The porting guide names the pages and the codes that changed in 0.11.0.
      - The refusal ``locked`` names the playbook that holds the lock, such as ``remove_node``.
        It named the first play, such as "Plan the change".
      - With ``aether_graceful`` and no instance to spare, a member stays in the load
        balancer until its busiest slices have their replacements. This includes the
        members that ``remove_node`` removes. Their instances could be idle while
        the others were overloaded.
      - '``recover`` ends with the counts of ``aether_slice_instances``, and makes
        the survivors of a large cluster notice each lost member.'
      - '``recover`` onto hosts that were removed earlier restored an older application,
        and succeeded. It now restores the newest state, or lists the candidates before
        any node stops.'
      - '``save_state`` refuses a cluster that is empty because it has lost its state,
        and warns of counts that a drain has lowered.'
      - '``site`` succeeded although it had started an empty cluster beside a saved
        state. It now fails with ``lost_state``, and prints the commands.'
      - aether_info - a ``check_path`` or ``check_headers`` of which no request can
        be made fails the task again, as in 0.10.0. With an empty ``failing``, a gate
        on it passed unchecked.
      - aether_roll - a ``when`` on facts that an earlier play has gathered is evaluated
        for all hosts again, as in 0.10.0. If facts that are gathered later skip a
        member that is down, the role checks the other members, warns, and releases
        the lock. It had ended silently, and left the lock.
      - monitoring - ``AetherMemberRestarting`` counts three restarts in 30 minutes
        instead of 15, so that it reports a slow crash loop. A single poll does not
        fire ``AetherMessagesLost``, and a ``site`` from a timer does not silence
        ``AetherLatencyRising``.
      - monitoring - a short wait in ``aether_monitoring_for`` means what it did in
        0.10.0, so ``AetherMemberUnsound`` does not count the time for which a restarted
        member was down. ``aether_monitoring_leaderless`` and ``aether_monitoring_drain``
        are used as they are. Only their default values grow with the interval, with
        a warning.
      - remove_node - a removal that would leave only one member in a load balancer
        is refused before the first step instead of at the last one. The message names
        the members to add.
      - replace_node - it refuses drains that would cut off a member at a new address
        also if the growth of the cluster has begun already, and says how to finish
        both changes.
      - status - it names a member that keeps crashing also after a keeper or a playbook
        has restarted that member.
      - upgrade - a rollback works while the application fails. It put the good build
        on trial, and gave the canary the bad one back. An upgrade to a build that
        the hosts have got earlier has no trial now, whatever ``aether_trial_seconds``
        says.
      known_issues:
      - A count in ``aether_slice_instances`` is also a minimum, which Aether lets
        only an API key with the role ADMIN lower. With an OPERATOR key, write a ``minAvailable``
        into the blueprint.
      - On the April builds, no removal of two of five members has met all limits
        of our test on real nodes. Stale entries of Aether can lose more than 0.1
        % of the messages, block a drain, or leave a slice with one instance for some
        seconds. ``docs/real.md`` has the figures. Use ``switchover`` if you cannot
        afford that.
      - On three members, a stale entry can delay a graceful step by six minutes,
        also in a rollback.
      - Support of Aether 1.0.0-rc4 is a preview that has run only on simulated nodes.
      - When ``replace_node`` replaces one of three hosts, both other members may
        have to restart without a drain. That fails requests, and can lose the messages
        of many seconds.
      - While a state is restored, a publisher can start some seconds before its subscribers.
        Its messages are lost until they run.
      minor_changes:
      - The last lines of a change name each member that stopped without a complete
        drain, and each subscription that was repaired.
      - deploy - warns if a ``minAvailable`` lets the autoscaler lower a subscriber
        below its count in ``aether_slice_instances``.
      - monitoring - the new alert ``AetherMemberFlapping`` reports a member that
        answers fewer than half of the polls. Such a member had no alert at all, not
        even for its CPU or heap.
      - remove_node - with ``aether_graceful``, the playbook lowers the instance counts
        for all its drains before the first step, and the plan shows these counts.
        It used to postpone that, so the last member could stop without a drain. If
        routes forbid the lower counts and no instance can move, the playbook restores
        the counts and ends with ``routes_at_risk`` before any member stops. Set ``aether_allow_lost_routes=true``
        to remove the members all the same.
      - upgrade - the last lines give the command for the rollback.
      release_summary: '**This release fixes several ways to lose data.** ``recover``
        could restore an older application or

        none, and report success. After an empty start, a keeper could delete the
        only good saved state.

        Aether''s autoscaler could undo ``aether_slice_instances`` on idle hosts,
        and lose messages.


        A graceful ``remove_node`` now makes room for its drains before the first
        step, and the rollback

        of an upgrade works while the application fails.


        Run ``site`` and ``monitoring`` once after the upgrade. No node restarts for
        that.

        ``docs/site/upgrade-the-collection.md`` has the steps.

        '
    fragments:
    - alerts.yml
    - conditions-on-facts.yml
    - counts-are-minimums.yml
    - crashes-in-journal.yml
    - info-refuses-path.yml
    - last-quorum-check.yml
    - moved-page.yml
    - name-in-lock.yml
    - new-address-in-growth.yml
    - newest-state.yml
    - rollback-of-upgrade.yml
    - room-before-removal.yml
    - summary.yml
    release_date: '2027-01-02'
  0.13.0:
    changes:
      breaking_changes:
      - If a script waits for ``/ready`` after a restore, allow for the time until
        the restored slices run.
      - Keep no Python files of your own in the folders of the keeper and the exporter,
        because ``site`` and ``monitoring`` remove them.
      - Most changes of members only warn if the JAR in ``aether_jar`` cannot be used,
        so do not rely on them to check it. ``upgrade`` still refuses such a JAR.
      - On the April builds, a task that drains or scales can wait, and so reach Ansible's
        keyword ``timeout``. Remove the keyword, or allow for that wait.
      - Playbooks that change members refuse a masked service of a node or a keeper.
        Unmask it. For a keeper that you do not want, set ``aether_keeper=false``.
      - '``status`` has new findings about minimums and keepers. If a pipeline demands
        an empty ``attention``, run ``site`` first.'
      bugfixes:
      - A JAR of the node without ``Main-Class``, such as the one that is published
        for Maven, is refused before it is installed. The message names ``aether-node.jar``.
      - A count that is lowered for drains goes into its blueprint at once, so it
        stays lowered when the leader changes.
      - A dry run with ``--diff`` names the program ``booting.py`` in one line, instead
        of showing its text.
      - A graceful step waits for stale entries for seven minutes in all, instead
        of seven minutes for each of its attempts.
      - A masked service of a node or a keeper is no longer replaced by a new unit
        without a word. ``status`` names it, and playbooks refuse with the code ``masked``.
      - A member that drains stays in the load balancer for the slices that are busy
        now, instead of those that were busiest since its start.
      - A refused API key always advises ``aether_api_key`` in a playbook, also in
        progress lines.
      - A restart or an upgrade that ends a drain which you hold restores the counts
        that the drain had lowered, and its plan says so. After a start without a
        playbook, the member's keeper restores them.
      - An API key with the role OPERATOR can again restart, upgrade and remove members
        gracefully, scale down, and drain with ``make_room``. With ``aether_slice_instances``,
        version 0.12.0 skipped the drains, or failed after the members had left.
      - Another ``aether_management_port`` no longer makes ``status`` report a lost
        majority. It shows as drift, and ``rolling_restart`` or ``full_restart`` applies
        it. Until a member has restarted, these playbooks and the keepers ask it on
        the port that its host shows.
      - Before a version is replaced, its count becomes its minimum. Aether's autoscaler
        could otherwise bring that version back when the load fell.
      - During an unfinished full restart, ``status`` says what to do about a dead
        host, and names a drop-in that would make the printed command refuse.
      - If Aether rejects a blueprint that sets a minimum, the message and the last
        lines give its reason.
      - If hosts that were lost before a recovery come back, ``status`` and the refusals
        name their outdated nodes and the command that stops them (``outdated_node``).
        They used to suspect healthy members, and to advise a full restart.
      - On 1.0.0-alpha and the April candidate, a drain or another count could lose
        many messages if the slice had just started or unloaded on the same member,
        because Aether sometimes repeats that after 30 seconds. Playbooks and modules
        now wait until the last such change is 33 seconds old.
      - On 1.0.0-rc4, ``site`` and the other playbooks no longer stop a cluster that
        was down when they made their plan, and has formed since. They end with the
        code ``outdated_plan``.
      - The last lines name each gap in the routes that a step has announced, with
        its time.
      - The last lines of a removal no longer say that ``aether_slice_instances``
        changes no count.
      - The question about a blocked network comes only when a node has failed to
        connect, and no longer before an ordinary second start.
      - The table of ``status`` names all slices of a member if they fit into six
        lines.
      - The task for a keeper that needs no change reports ``ok`` instead of ``skipped``.
      - The wait for repeated writes goes by the members' own clocks. A controller
        whose clock was ahead never waited. A repetition now counts like any other
        event, so one move may wait twice.
      - '``deploy`` now ends the warning that the cluster does not keep a blueprint''s
        file, also if that file has its own ``minAvailable`` and runs already. It
        changed nothing, so the warning stayed.'
      - '``rolling_restart``, ``rolling_reboot``, ``add_node``, ``remove_node``, ``replace_node``,
        ``adopt``, and ``site`` for an existing cluster, continue with a warning if
        the controller lacks the file in ``aether_jar``, cannot download it, or finds
        another checksum. They start nodes with the build of the members, and new
        hosts get it from a member. Playbooks that need the JAR refuse once.'
      - '``status`` prints the ``full_restart`` that applies a changed ``aether_tls``,
        and names a keeper that has another port or does not start at boot.'
      - keeper - ``/ready`` fails after a new start of the cluster until every restored
        slice runs, so publishers get no traffic before their subscribers. It gives
        up after three minutes without progress.
      - keeper - a new member no longer saves the counts that an interrupted growth
        has lowered.
      - keeper - the copy ``NAME-former``, which serves during a deployment, is no
        longer saved.
      - keeper - the replacement of a member no longer counts as a new start of the
        cluster.
      - monitoring - ``AetherStateNotSaved`` no longer fires for the keeper of a member
        that is down or is being replaced, and ``AetherNoMargin`` does not begin to
        fire while a playbook holds the lock.
      - remove_node - moves the instances of a leaving member whose routes the others
        have forgotten. It started extra instances instead, and a later step had to
        lower those counts again.
      - remove_node - no longer refuses with ``last_in_balancer`` if a member that
        leaves only later carries the traffic of a step.
      - status - names a slice whose count of ``aether_slice_instances`` the autoscaler
        can still lower. ``site`` warns of a ``minAvailable`` that version 0.11 may
        have written.
      known_issues:
      - Each unload of a subscriber can lose single messages. If the autoscaler lowers
        a count while a playbook makes room for a drain, all messages to that slice
        are lost for some seconds. ``docs/site/lost-messages.md`` lists the losses
        that the collection cannot prevent.
      - On real nodes of the April candidate, one of four runs of ``add_node`` under
        load failed our check that messages flow through every member. The only such
        run on 1.0.0-alpha, and the only upgrade with a rollback in the test of a
        calm cluster, missed our limits for failed requests, and lost messages. ``docs/real.md``
        has the figures.
      - On the April builds, two of four removals of two of five members missed a
        limit of our test on real nodes. Both had to lower a count again, and one
        of them also stopped a member without a complete drain and lost more than
        0.1 % of the messages. ``docs/real.md`` has the figures. Use ``switchover``
        if you cannot afford that.
      - On three members, a stale entry of Aether can delay a graceful step by up
        to seven minutes, also in a rollback.
      - Support of Aether 1.0.0-rc4 is a preview that has run only on simulated nodes.
        There, only an API key with the role ADMIN can change a slice's minimum.
      - When ``replace_node`` gives one of three members a new address, one other
        member restarts without a drain, and sometimes both do. That fails requests,
        and can lose messages.
      - With an OPERATOR key on the April builds, each changed blueprint leaves a
        JAR of about 1 KB in the cluster's repository, which Aether cannot delete.
      minor_changes:
      - On 1.0.0-alpha and the April candidate, an OPERATOR key may apply a blueprint
        whose slices and versions run already.
      - On Galaxy, the links and the picture of README now work.
      - aether_host_info - the results ``masked`` and ``keeper_disabled`` are new.
      - aether_service - ``files[].exclusive`` removes the Python files that an archive
        no longer has. ``site`` uses it for the keepers and the exporter, so no file
        of an earlier release stays there.
      - preflight - warns if the environment variable ``AETHER_API_KEY`` differs from
        ``aether_api_key``. As before, the playbooks send the key of the environment.
      release_summary: '**An API key with the role OPERATOR can again restart, upgrade
        and remove members gracefully,

        scale slices down, and make room for a drain.** With ``aether_slice_instances``,
        version 0.12.0

        skipped the drains for such a key, or failed after the members had left.


        On the April builds, a move now waits until Aether can no longer repeat the
        previous one, which

        lost many messages. So a graceful change takes longer. After a recovery, the
        members get no

        traffic until the restored slices run.


        Run ``site`` and ``monitoring`` once after the upgrade. No node restarts for
        that.

        ``docs/site/upgrade-the-collection.md`` has the steps.

        '
    fragments:
    - 0.13.0.yml
    - cluster-forms-late.yml
    - file-that-runs-already.yml
    - hosts-that-differ.yml
    - keepers-in-changes.yml
    - needless-demands.yml
    - one-owner.yml
    - outdated-programs.yml
    - repeated-writes.yml
    release_date: '2027-01-04'
  0.14.0:
    changes:
      breaking_changes:
      - aether_drain - ``make_room`` no longer starts a second instance of a slice
        that has one, because such a slice may have to run only once. The task refuses
        before it changes anything. If the slice may run twice, set ``allow`` to ``[only_instance]``,
        or ``aether_drain_allow`` in a playbook.
      bugfixes:
      - A finding about a host's size says where its profile comes from, and offers
        only a profile that the host meets.
      - A keeper tries again if it could not restore the counts or minimums after
        a drain.
      - A plan refuses swapped addresses also if both nodes are stopped, and ``full_restart``
        refuses a cluster of one member, which would never become active.
      - A refusal about the members ends with the command that helps in that situation,
        as ``status`` does. It offers ``aether_allow_even`` or ``aether_allow_small``
        only if the change is then possible.
      - A refusal of ``deploy`` or ``save_state`` with several reasons offers one
        value for ``aether_deploy_allow`` or ``aether_state_allow``. Each reason had
        its own, and only the last one counted.
      - A run that moves the management port refuses to give the previous one to the
        application or the keeper, which then got the playbook's requests and its
        API key. The change takes two runs.
      - A slice's minimum falls right before each unload. Playbooks lowered all minimums
        first and then waited, so Aether's autoscaler could unload a subscriber, and
        messages were lost.
      - A task asks only once for the role of its API key, so Aether's audit log gets
        fewer denials. An OPERATOR key also applies a blueprint if no member has answered
        that question.
      - After a change of ``aether_service_name``, the refusal no longer advises to
        stop the service on every host.
      - After an interrupted drain, a dry run of ``deploy`` or ``scale_slices`` counts
        the member that the real run puts back on duty. It refused with ``unplaceable``,
        although the real run succeeded.
      - 'Messages about a failed or hanging migration give the command that repairs
        it. Those about routes for signed-in users name all settings that ``aether_app_access:
        jwt`` needs.'
      - No playbook starts a second node with the id of a running member. If the inventory
        gave a member a new host while its node still ran, ``site``, ``add_node``,
        ``rolling_restart`` and ``upgrade`` did so. They now refuse with ``still_alive``,
        and the refusal and ``status`` say how to move the member.
      - On the April builds with an OPERATOR key, a change of counts or minimums could
        apply the previous blueprint again, or fail while the cluster grew. Each upload
        of a blueprint now has a new name, and goes through a member that has all
        its peers, if there is one.
      - Refusals of ``switchover`` give ``aether_group`` with the playbooks ``uninstall``,
        ``adopt`` and ``scale_slices``, which would otherwise run on the default group.
        The command that stops a kept cluster also works with ``aether_keep_source``
        in the inventory.
      - The only member that has kept its host is no longer taken for a node of another
        cluster.
      - The printed command that cleans a host names the services of the cluster.
        It used to remove those with the default names, which may belong to another
        cluster on that host.
      - The refusal of a cluster of one host says that a single node never becomes
        active, and offers no option.
      - The refusal of a host without a suitable Java names a wrong ``aether_java``,
        and offers a package only where one would be installed and used.
      - The second application of a blueprint, which keeps Aether from removing it
        after a failed start, no longer counts as done after an error. The next member
        gets it, and the playbook warns if that fails, too.
      - The table of API roles says that ``aether_node`` needs only a VIEWER key.
      - 'With ``aether_keeper: false``, a masked keeper no longer blocks changes,
        and the plan no longer promises to enable a disabled one.'
      - '``deploy`` and ``scale_slices`` no longer advise ``add_node`` when a member
        is only down, drained or missing from the inventory. They name that member.'
      - '``deploy`` refuses while a member runs on another host than the inventory
        says. That member got instances of the new version without their JARs.'
      - '``full_restart`` refuses a member whose host is unreachable, instead of failing
        with an error about an undefined variable.'
      - '``monitoring`` refuses an ``aether_monitoring_dir`` in which it would remove
        or replace Python files of others, before it installs anything.'
      - '``preflight`` fails again if the JAR differs from ``aether_jar_sha256`` while
        members run.'
      - '``preflight`` no longer advises to take an unreachable member out of the
        inventory, or to run ``remove_node`` for a member that the inventory lacks.'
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
      - '``restore_state`` and ``switchover`` name the versions of the slices that
        they restore, and ``scale_slices`` names a blueprint as its file does. They
        showed the id of the first deployment, whose version may be long gone.'
      - '``save_state``, ``full_restart`` and ``switchover`` leave out the copy of
        the previous version that an interrupted ``deploy`` has left. They refused
        to save it, or brought it back for good.'
      - '``status`` names ``replace_node`` for a member whose host is dead, and ``recover``
        if most members have new hosts. It no longer advises ``site`` while new hosts
        wait for ``add_node``.'
      - '``status`` prints the task that ends a drain, and names the counts that the
        drain has lowered. It advised a restart of all members.'
      - '``uninstall`` names all hosts that are gone in one ``aether_confirm_dead``,
        and a refusal for the lock''s majority says what to do if the hosts are gone
        for good.'
      - aether_drain - a failed drain removes the extra instances that it has started,
        or names those that stay. It advises ``rolling_restart`` only where the drain
        succeeds afterwards.
      - aether_drain - while another member is down, a refusal advises ``site`` instead
        of a new node, and offers ``make_room`` only where that makes room. ``state=active``
        no longer fails because a restored count includes the member that is down.
      - aether_drain - with ``lost_routes`` allowed, a route that only the drained
        member lacks is a warning. The task failed, although it had drained the member.
      - aether_node - while another member is out of sync, the refusal of a task without
        a plan advises ``site``. Repeating the task did not help.
      - aether_service - a masked service gets plain files again. The module refuses
        only to write the unit, and to start or enable the service. An empty unit
        file counts as a mask, as it does for systemd.
      - replace_node - ``aether_pause`` no longer delays the start of the new node
        while one member of three serves alone.
      - replace_node - in a cluster of three, a new host at a new address now enters
        the load balancer and runs ``aether_after_member`` before the second member
        leaves. One member served alone during that restart.
      known_issues:
      - Each unload of a subscriber can lose single messages. If the autoscaler lowers
        a count while a playbook waits between two moves, all messages to that slice
        are lost for some seconds. ``docs/site/lost-messages.md`` lists the losses
        that the collection cannot prevent.
      - Now and then a drain makes Aether remove a whole application. The playbook
        then fails, and the application is down until the keepers have deployed it
        again.
      - On real nodes of the April candidate, one of two growths, one of two removals
        and one of two recoveries missed a limit of our test. The growth failed 9
        requests and lost 0.11 % of the messages, the removal had to lower two counts
        twice, and the recovery left a slice with one instance too few. ``docs/real.md``
        has these figures, and those of older runs that have not been repeated.
      - On the April builds, an upgrade of three members that each run every slice
        may have to stop two of them without a drain. The plan names them. In two
        runs on real nodes, 25 and 27 requests failed, where our limit is 5. Use ``switchover``
        if you cannot afford that.
      - On three members, a stale entry of Aether can delay a graceful step by up
        to 400 seconds, also in a rollback. If a playbook restarts a member at its
        end because of such an entry, it does not drain that member.
      - Support of Aether 1.0.0-rc4 is a preview that has run only on simulated nodes.
        There, only an API key with the role ADMIN can change a slice's minimum.
      - When ``replace_node`` gives one of three members a new address, one other
        member restarts without a drain, and sometimes both do. One member serves
        alone during the first restart. On real nodes, 42 and 58 requests failed,
        and messages can be lost.
      - With an OPERATOR key on the April builds, each upload of a changed blueprint
        leaves a JAR of about 1 KB in the cluster's repository, which Aether cannot
        delete.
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
  0.2.0:
    changes:
      breaking_changes:
      - An entry of ``aether_java_options`` may have blanks. Specifiers and variables
        of systemd (``%h``, ``$HOME``) are not replaced in it.
      - Members are drained only with ``aether_drain=when_possible`` or ``always``.
      - The playbook ``remove_plan`` only names its replacement, which is ``remove_node``
        with ``--check``.
      - '``aether_group`` names the group of the inventory that holds the cluster.
        The Unix group of the node is ``aether_user_group``. The former meaning works,
        and is refused where both are possible.'
      - '``aether_roll_lists=false``, ``aether_finish=full_restart`` and ``aether_restart_token``
        are refused, with the new way. ``aether_serial`` has no effect.'
      - '``kind`` in ``failure`` is more exact in some cases, such as ``newer_state``
        instead of ``refused``. The list ``kinds`` has both names.'
      bugfixes:
      - Plays ignore ``strategy``, ``any_errors_fatal`` and ``task_timeout`` in ``ansible.cfg``.
        They refuse an empty inventory, and hosts of another cluster.
      - '``replace_node`` restarts members that have the node''s old address.'
      deprecated_features:
      - every module - ``members`` is the name of the option ``voters``, and the results
        have ``ids`` and ``healthy`` beside ``voters`` and ``sound``. New plays should
        use the new names.
      major_changes:
      - A keeper on each host saves the state, and restores it after a power cut or
        quorum loss. Disable it with ``aether_keeper=false``.
      - Modules read members, API key and TLS from the inventory.
      minor_changes:
      - New plays - upgrade, full_restart, recover, save_state, restore_state, capacity,
        thresholds, monitoring and support_bundle. New variables include ``aether_config``,
        ``aether_app_access`` and ``aether_via``.
      - Nodes search the built-in repository first. If your slices are in the hosts'
        Maven repositories, set ``aether_repositories`` to ``[local, builtin]`` before
        a restart.
      release_summary: One planner for all membership changes, and automatic backups.
        Names of 0.1.0 still work, or fail with their replacement.
      removed_features:
      - filters disk_lists, elsewhere, former, halted, looked_at, marked, preflight_targets,
        preflight_unanswered, restarted, stale and unreachable - the modules find
        these values themselves.
      - roles aether_service and aether_roll - use aether_plan and aether_step. They
        fail with a sentence that says so.
      security_fixes:
      - A line break in a value of the inventory could add lines to a unit. It is
        refused.
      - API keys, cluster secrets and the password in ``aether_jar_url`` are removed
        from output and logs.
      - No single member can make a change look safe, write files outside of a saved
        state, forge lines of output, or exhaust the controller's memory.
    modules:
    - description: Measure the load of the members, and advise whether to scale
      name: aether_capacity_info
      namespace: ''
    - description: Test whether a host can use the databases of its node
      name: aether_database_info
      namespace: ''
    - description: List, set or remove configuration overrides and logging levels
      name: aether_settings
      namespace: ''
    - description: Save the state of a cluster to a directory, and restore it
      name: aether_state
      namespace: ''
    - description: Set, change or remove an alert threshold of the cluster
      name: aether_threshold
      namespace: ''
    plugins:
      callback:
      - description: Shows a change of the cluster as it happens, and little else
        name: progress
        namespace: null
      - description: Gathers a support bundle when a play stops while it changes members
        name: support_bundle
        namespace: null
    release_date: '2026-12-20'
  0.3.0:
    changes:
      bugfixes:
      - Keepers restart a member that never gets ready, and do not save a version
        that cannot start.
      - Rollbacks also restore a member's secrets and a slice's instance count.
      release_summary: Adds ``deploy`` with automatic rollback, canary upgrades (``aether_trial_seconds``),
        maintenance windows (``aether_window``, ``aether_pause``) and change reports
        (``aether_report_dir``).
    release_date: '2026-12-21'
  0.3.1:
    changes:
      release_summary: '``deploy`` holds the lock throughout a migration, and a malformed
        stored blueprint file no longer aborts a backup.'
    release_date: '2026-12-21'
  0.3.2:
    changes:
      bugfixes:
      - An isolated keeper no longer overwrites the backup with an empty state.
      - Relative paths start in the working directory.
      - '``deploy`` applies changes outside of a blueprint''s slices, and also rolls
        back with a member down or different slices.'
      - '``replace_node`` checks the new host before it stops the old member. ``aether_purge``
        also removes the keeper and its secrets.'
      release_summary: Fixes for deployments, keepers and replacements.
    release_date: '2026-12-21'
  0.4.0:
    changes:
      breaking_changes:
      - Each entry of ``aether_java_options`` is one argument. An empty extra variable
        counts as unset. ``--start-at-task`` and ansible-core before 2.18 are refused.
      - New clusters search the hosts' disks for JARs first. Existing ones keep their
        order until you set ``aether_repositories``.
      - '``aether_extra_env`` overrides lines that 0.1.0 left in ``aether.env``. Remove
        those that you no longer set.'
      - '``diff.before`` and ``diff.after`` are dictionaries in all modules. ``full_restart``
        leaves no saved state on the controller. Apply ``to_nice_yaml`` where you
        need the diff as a string.'
      bugfixes:
      - Failed plays release the lock, and messages hide values that may be secrets.
      - No member stops during a database migration. Only ``upgrade`` and ``full_restart``
        change the Aether version.
      - '``deploy`` refuses changed code under a running version. ``restore_state``
        no longer fails at its first task.'
      release_summary: Slice JARs are stored on the hosts' disks, and clusters may
        have 15 members. Adds the plays ``undeploy`` and ``migrations``, and Java
        installation with dnf, yum and zypper.
    modules:
    - description: Show what is released, and repair migrations of databases
      name: aether_application
      namespace: ''
    release_date: '2026-12-22'
  0.5.0:
    changes:
      breaking_changes:
      - Aether 1.0.0-rc1 to rc3 are refused. The tag ``v1.0.0-rc1-candidate`` is supported,
        as "the April candidate".
      - Alerts have ``runbook_url`` only with ``aether_monitoring_runbook_url``.
      - Misleading options such as ``-c local``, ``--step`` and ``deploy --limit``
        are refused. So are ``--limit n1``, ``-e aether_window`` and ``-e aether_remove``
        for ``deploy``, ``undeploy``, ``scale_slices``, ``thresholds`` and ``restore_state``.
        You can still avoid one host with ``--limit '!n3'``.
      - Plays do not overwrite a manually written unit or ``aether.toml``. Run ``adopt``.
      - Rows of the result ``slice_table`` omit the group that most slices share.
      - Under AWX and ansible-runner, confirm with ``aether_yes``. Bundles and saved
        states go to the job's artifacts or ``aether_artifacts_dir``. To keep the
        previous places, set that to ``~``.
      - With ``aether_via``, the ``path`` of a saved state is on the controller. Use
        ``delegate_to`` to save on the host. The states and the notes of drains that
        are on that host can still be read.
      - '``blueprint`` is now ``aether_blueprint``. ``retry``, ``baseline`` and ``version``
        are now ``aether_migration_retry``, ``aether_migration_baseline`` and ``aether_migration_version``.
        Do not set both names of one variable.'
      bugfixes:
      - After a power cut, keepers restore autoscaled slices, and bootstrap a leaderless
        cluster again.
      - Database checks honour ``host``, ``port`` and ``database`` beside ``async_url``.
        Application versions sort as in Maven.
      - Deployments and canaries fail without a good response from ``aether_check_path``.
        Deployments and restores retry missing instances, and only warn once each
        slice has its minimum.
      - Line ends and byte-order marks are stripped from single-line values, effective
        at the node's next restart.
      - No member restarts if a running slice's JAR is missing everywhere, or a drop-in
        overrides its command line.
      - Slices keep their instance counts across restarts and elections, and their
        version despite the autoscaler.
      - Tasks end with their run, after restarting a member that they stopped. Any
        controller can resume a drain.
      minor_changes:
      - 1.0.0-rc4 needs ``aether_cluster_secret``, and has the alerts AetherClusterHalted
        and AetherMemberEnded. A keeper without ``aether_keeper_api_key`` gets the
        secret, also without TLS.
      - All play variables begin with ``aether_``. The old names still work.
      - Saved states include the slices' JARs, so they can rebuild a cluster on new
        hosts. Run ``save_state`` again.
      - '``deploy`` copies shared libraries, and checks dependencies between slices.'
      - '``full_restart`` and ``recover`` first test a scratch node (``aether_scratch_node``),
        and roll back on failure (``aether_go_back``).'
      - '``status``, ``site`` and membership changes detect configuration drift.'
      release_summary: Adds a preview for Aether 1.0.0-rc4, bastion support, and the
        plays ``adopt``, ``rehearse`` and ``uninstall``.
    release_date: '2026-12-27'
  0.6.0:
    changes:
      breaking_changes:
      - A plan refuses API keys that would lock out the plays, keepers or an exporter.
        Rotate keys in two steps.
      - An ``-e`` value that Ansible would split at a word such as ``-Dname=value``
        is refused. Quote it.
      - Deployments, restores, ``aether_artifact`` and ``aether_blueprint`` install
        nothing while the inventory lacks members. List them all.
      - JARs need space in Ansible's ``remote_tmp`` on the hosts. httpx must be older
        than 1.
      - Messages are reworded, and ``status`` prints ``Aether version:`` instead of
        ``Release:``. Match on codes and result keys.
      - On 1.0.0-rc4, use ``full_restart`` for a new cluster secret, and to restart
        several members unless ``aether_repeated_replacements`` is set.
      - Run ``site`` to update the keepers before a load balancer uses ``/ready``.
      - Shared directories keep their owner and mode. If a new node cannot use one,
        give it a subdirectory.
      - needrestart no longer restarts nodes. Run ``rolling_restart`` after library
        updates.
      bugfixes:
      - A backup keeps the whole file of a blueprint whose minimums have changed,
        also if a comment names another slice, or a key is quoted.
      - A backup that lacks JARs gets a warning and the result ``missing_jars``. Keepers
        and ``uninstall`` add the JARs to states of 0.4.0. Backups and bundles survive
        the exit of ansible-navigator.
      - A harmless variable without effect gets a warning instead of a refusal.
      - A play that has nothing to change and then fails releases the lock.
      - A restore no longer drops a blueprint whose id equals the name of a slice
        or an override.
      - A scratch node can write to a drop-in's ``LogsDirectory``, ``CacheDirectory``
        and ``StateDirectory``.
      - Large JARs no longer exhaust memory or stall ``save_state``, which shows its
        progress.
      - On 1.0.0-rc4, replacements announce the role needed for admission, and ``deploy``
        accepts databases, topics and public routes. ``status`` reports automatic
        rollbacks, a used-up replacement and an open management API.
      - On a controller without ``/proc``, the lock is held until the last task ends.
        Plays without the lock leave Ansible's signal handlers alone.
      - Plays work with a login shell that prints text, with ``hostvars`` in connection
        variables, and with members named like ``app-1``. ``adopt`` accepts a YAML
        inventory.
      - '``uninstall`` and ``aether_purge`` keep files that neither the collection
        nor the node created.'
      - deploy - tolerates the autoscaler changing counts, and refuses interceptors
        on the April candidate, which cannot start them.
      minor_changes:
      - Entries of ``aether_api_keys`` take ``app_roles``, for routes with ``role:NAME``.
      - Messages state each cause once, with the affected members or slices. A membership
        change ends with what changed and what is left to do.
      - The manual is grouped by task, and has a production checklist.
      - The play ``rolling_reboot`` patches and reboots one host at a time; ``full_restart
        -e aether_reboot=always`` does all at once.
      - With ``aether_graceful``, a member leaves the load balancer and is drained
        before it stops. Keepers answer the health check ``GET /ready``. The hooks
        ``aether_before_member`` and ``aether_after_member`` run your own tasks.
      - '``status`` reports a full data disk. ``aether_plan_info`` returns ``plan.remaining``.'
      - ansible-core 2.19 joins the tested versions. A play stops before any change
        if ansible-core lacks a function that it needs.
      - deploy - finds JARs in a multi-module Maven project, and announces an outage.
        ``aether_deploy_allow`` turns a predicted failure into a warning.
      - preflight - warns of a systemd older than 247. Amazon Linux gets Corretto.
      release_summary: Graceful rolling changes behind a load balancer, OS patching
        with ``rolling_reboot``, and safer backups. Support of Aether 1.0.0-rc4 is
        a preview that has run only on simulated nodes.
    fragments:
    - 0.6.0.yml
    objects:
      role:
      - description: Patch and reboot a host whose node is stopped
        name: aether_reboot
        namespace: null
    release_date: '2026-12-28'
  0.7.0:
    changes:
      breaking_changes:
      - A graceful step ends when the load balancer uses the member again, and fails
        if no health checks arrive. See ``aether_balancer_checks``. With HAProxy,
        ``http-check send-state`` keeps that wait short.
      - Tasks of a hook that are delegated to the controller need ``become`` to run
        as root.
      - The keeper answers 404 to unknown paths, so health checks must ask ``/ready``.
      - '``verify`` fails on lost routes. A count that cannot be lowered safely needs
        ``aether_graceful`` or ``aether_allow_lost_routes``. Run ``site`` to repair
        lost routes.'
      - adopt - refuses a Java option whose output folder would become read-only.
        Move the folder, or accept that with ``aether_adopt_accept``.
      bugfixes:
      - A member restarts for a stale entry only if a slice lacks an instance, and
        no longer again and again.
      - A member stays out of the load balancer during long hooks, and while it lacks
        a route that the others know. The nginx example uses the member's cluster
        address.
      - A play that resumes runs the after-hook of an unfinished step. Handlers run
        at the end of the hook that notified them.
      - A running blueprint is applied twice, so that Aether does not remove it when
        one instance fails later. A slice that needs more than 20 s to start no longer
        counts as active too early.
      - On 1.0.0-rc4, ``/ready`` fails on a member without quorum, and members with
        a silent leader no longer count as hanging.
      - Plays work on hosts with different Python versions, without a writable home,
        and with connection plugins such as podman.
      - Scaling down, ``undeploy``, ``deploy``, ``restore_state`` and drains no longer
        leave other slices without routes. They may move or add instances for that,
        which takes minutes. Requests can still fail during the change.
      - replace_node - stops the member on ``aether_old_host`` only when the new host
        is installed, with hooks and a drain.
      - rolling_reboot - ``if_required`` notices a new Debian kernel, and ``aether_since``
        includes a host whose patches have failed. A member starts again if patching
        changes Python or Java.
      - undeploy - also removes slices that the autoscaler has changed.
      - uninstall - keeps a folder ``storage`` that the node has not created, and
        files older than ``adopt``.
      major_changes:
      - The play ``switchover`` moves the traffic to a second cluster, which may differ
        in size, Aether version, configuration and application version. It can pause
        before the switch, and roll back. With ``aether_instance``, both clusters
        run on the same hosts.
      - '``status`` names lost routes. ``site``, the keepers and the module ``aether_routes``
        repair them. The exporter has ``aether_slice_lost_routes``, with the alert
        ``AetherRoutesLost``.'
      minor_changes:
      - Hooks and maintenance tasks have the hosts' facts, and find roles in ``./roles``
        and beside their file.
      - New options ``max_instances`` of ``aether_state``, and ``restart_on_change``
        of ``aether_service``.
      - Progress lines are shorter. With ``-vvv``, each task shows its requests.
      - The canary of a graceful ``upgrade`` gets traffic during its trial, unless
        an after-hook is set. A keeper takes its member out of the load balancer before
        it restarts the node.
      - '``bin/quickstart`` counts failed requests while the cluster grows, and uses
        TLS only with ``--tls``. It and ``bin/test`` work with the system''s Python
        from 3.11 on.'
      - rolling_reboot, full_restart - download updates before a node stops, and refuse
        to reboot the controller. ``aether_dnf_releasever`` selects the release for
        dnf.
      release_summary: Blue-green changes with ``switchover``, and routes as part
        of a cluster's health. Support of Aether 1.0.0-rc4 is a preview that has run
        only on simulated nodes.
    fragments:
    - release.yml
    modules:
    - description: Make every route reachable on every member
      name: aether_routes
      namespace: ''
    release_date: '2026-12-30'
  0.8.0:
    changes:
      breaking_changes:
      - On 1.0.0-rc4, a saved state with a paused scheduled task has the new format
        3, which earlier versions of the collection refuse. Their keepers stop saving
        when they find it, so upgrade all controllers, and run ``site``.
      - Once a playbook has restarted it, a node exits when its heap is full. To keep
        it running, put ``-XX:-ExitOnOutOfMemoryError`` into ``aether_java_options``.
      - Stop the keeper before you pause a node, as for a heap dump. It would restart
        the node.
      - '``aether_keeper_packages`` is ignored. Install other packages with a task
        of your own.'
      - '``verify`` fails on a lost subscription. Run ``site`` to repair it.'
      - capacity - full heaps lead to the advice ``size_up`` instead of ``scale_out``,
        and ``AetherHeapHigh`` no longer advises more nodes. Each node keeps the metrics
        of all members.
      - deploy, switchover, scale_slices - refuse a version that loses all routes.
        On the April builds they also refuse a new slice with a scheduled task, which
        hangs at its start. To override that, put ``no_routes`` or ``scheduled_task``
        into ``aether_deploy_allow``, or into the new option ``allow`` of ``aether_blueprint``.
      - monitoring - a side in standby has only the metrics ``aether_side_*``, and
        none of its members.
      bugfixes:
      - A node of the April builds that is out of heap exits, and systemd starts it
        again. It used to hang. A running node gets the new unit when a play next
        restarts it.
      - A node that is out of sync gets the short sync interval only from its third
        start on. ``status`` warns of that only while most hosts have not saved the
        state.
      - A repository that you have given to two nodes, by a link or by ``-Dmaven.repo.local``,
        stays when one of them is removed. ``deploy`` deletes no old JARs from it.
      - An extra instance that protects routes no longer blocks a drain, makes ``make_room``
        fail, or becomes a wanted instance.
      - Drains and lower instance counts keep a slice's subscription on the April
        builds.
      - Modules no longer pass ``warnings`` to ``exit_json``, which ansible-core 2.23
        removes.
      - On a busy controller, a task could fail with ``thread already started``.
      - Two clusters on one host no longer share their slice JARs. The second one's
        ``repository`` was a link into the data folder of the first, so ``uninstall``,
        ``aether_purge``, a ``switchover`` back and ``deploy`` could delete its JARs.
        Plays replace that link by a copy. If the link leads nowhere, ``deploy`` replaces
        it by a folder instead of failing with "File exists".
      - With ``aether_purge`` in the inventory, a member that a play stopped for a
        repair lost its configuration and its JARs. Now only a node that leaves is
        purged.
      - aether_routes - the next play restores a minimum that an interrupted repair
        has lowered.
      - deploy - when a failed version is not rolled back, the message gives only
        the reason that applies.
      - full_restart - a member is no longer taken for one of another cluster when
        all others have new addresses.
      - monitoring - a file that was edited on the host is copied before it is replaced,
        and the play says so.
      - monitoring - an exporter for ``aether_instance=green`` could ask the keepers
        of the blue instance.
      - restore_state - scaling down a slice that the cluster has added as a dependency
        keeps routes and subscriptions.
      - scale_slices - a blueprint that the product removes during a scale-down is
        applied again. The play used to wait, and fail.
      - site, status - a node that hangs is no longer blamed on the firewall, and
        a closed port no longer leads to the advice ``site``.
      - status - a member that answers with errors needs attention. For a member without
        a leader it advises ``site``, which restarts only that one.
      - status - no longer advises commands that are refused or change nothing, such
        as ``recover`` for an even number of members, ``deploy`` in standby, or ``site``
        on a stopped side. On 1.0.0-rc4, its commands have the names of the members,
        and the database to migrate again.
      - status - says whose TLS certificates are valid. It showed the days of the
        plays' own certificate above members whose certificates had expired.
      - switchover - a target with ``[backup]`` kept the applications and overrides
        of its previous run. They are now removed, and the copy is compared with the
        source. Two clusters that share a ``[backup]`` repository are refused.
      - switchover - the support bundle is of the side that failed, with the journal
        of its keepers.
      - uninstall - the exporter stays while the other side of its pair needs it.
      known_issues:
      - On the April builds, a single message can still be lost whenever a subscriber
        unloads. If Aether unloads one by itself, also shortly after a play, the messages
        of a second or more are lost. Deploying a subscriber in place loses messages
        until the new version runs; ``switchover`` avoids that.
      major_changes:
      - '``site`` restarts a node that hangs, and on the April builds so does its
        keeper. Both do so only if the other members have a majority, or most hosts
        have saved the state. ``aether_host_info`` returns ``hangs``.'
      - '``status`` names lost subscriptions, and members that still call an instance
        which has unloaded. ``site``, the keepers and ``aether_routes`` repair both.
        New are ``routes.lost_messages`` in the result of ``aether_info``, the metric
        ``aether_slice_loses_messages``, and the alert ``AetherMessagesLost``.'
      - monitoring - one exporter watches both sides of a blue-green pair, and the
        alerts follow the traffic. Run ``monitoring`` once. New are ``aether_monitoring_groups``,
        the metrics ``aether_side_*``, and the alert ``AetherTrafficNotWatched``.
      minor_changes:
      - A play announces its wait for a package, and ends it after ``aether_package_timeout``.
        A refresh or download of updates ends after an hour.
      - Keepers need only the host's Python, 3.9 or newer, also with TLS. ``aether_keeper_packages``
        has no effect any more.
      - On 1.0.0-rc4, ``status`` names stream consumers and scheduled tasks that an
        active slice lacks.
      - 'On 1.0.0-rc4, saved states keep the pauses of scheduled tasks, and ``switchover``
        pauses the tasks of the side in standby. Its plan names what does not move:
        undelivered messages of durable topics, idempotency records, and keys that
        were made through the API.'
      - Plays visit the hosts less often, most of all in a graceful change. They leave
        a keeper alone that runs with the right files, and they use pipelining. ``aether_host_info``
        returns ``drains``.
      - The collection's modules need httpx on a host only with ``use_proxy``, and
        never cryptography.
      - '``bin/bench`` has the benchmarks ``graceful-restart`` and ``switchover``,
        and the option ``--profile``.'
      - '``bin/test`` runs the linters, the unit tests and the runbook''s Molecule
        scenario. ``.ci/run`` adds the other plays, a switchover, and ``ansible-test
        sanity``.'
      - '``requirements.txt`` has no upper bounds. The plays still refuse httpx 1
        on the controller.'
      - aether_deploy, aether_blueprint, aether_state - in check mode, ``actions``
        also lists the write before a deletion.
      - deploy, status, capacity - estimate the heap that the history of metrics needs
        on the April builds, and name an ``aether_heap`` that fits. ``aether_capacity_info``
        returns the estimate as ``history``.
      - deploy, switchover, scale_slices - the plan names the routes and subscriptions
        that go or come. For a change in place, it also names the topics that lose
        messages.
      - monitoring - the exporter needs no httpx, and takes an older cryptography.
        So the packages of Debian 12 and Ubuntu 24.04 are enough.
      - preflight - warns if the keepers' port is blocked or taken, and prints the
        ``firewall-cmd`` line for blocked ports.
      - scale_slices - when a stale entry keeps an instance from starting, the error
        names its member.
      - status - the table of members names the slices. A finding that no play fixes
        says so.
      - switchover - the output follows the steps of the plan, and names the side
        with the traffic. A failure also names the exceptions in the nodes' journals,
        and the command to cancel.
      release_summary: '**Version 0.7.0 could lose messages and JARs without an error.**


        On Aether 1.0.0-alpha and the April candidate, a drain or a lower instance
        count could delete a

        slice''s subscription. If a slice subscribes to a topic, run ``site`` and
        then ``rolling_restart``

        once with this version.


        With two clusters on one host, ``uninstall`` of the old side could delete
        the slice JARs of the side

        that had the traffic. Do not run it with 0.7.0. If you have, deploy each application
        again.


        ``docs/site/upgrade-the-collection.md`` has both procedures. This version
        also restarts hung nodes,

        warns of a small heap, and lets alerts follow a switchover. Support of Aether
        1.0.0-rc4 is a

        preview that has run only on simulated nodes.

        '
      security_fixes:
      - A password in ``aether_java_options`` was in the unit, which everybody may
        read, in ``ps``, and in the output and the log with ``-vvv``. Such options
        are now in ``secrets.options``, which only the node reads. If you have one,
        run ``rolling_restart``, and change the password.
      - An ``aether.toml`` with a secret under a name such as ``pass`` is no longer
        logged or shown as a diff.
      - Plays no longer show ``aether_api_keys``, or ``aether_java_options`` with
        a secret, if they are written as one text.
      - Secrets are also removed from errors of libraries that quote them with escapes,
        and from unexpected errors of modules that run on a host.
      - The command of ``aether_state_copy`` is no longer in a file that everybody
        may read, in the log, or in the journal of the keeper.
      - With ansible-core 2.22, lines of a node's journal in results and messages
        could show its secrets.
    fragments:
    - 0.8.0.yml
    plugins:
      filter:
      - description: Part of role aether\_monitoring \- the clusters that a host watches
        name: watched_groups
        namespace: null
    release_date: '2026-12-30'
  0.9.0:
    changes:
      breaking_changes:
      - A playbook refuses certificates that would not work. Put the root certificate
        into ``aether_tls_ca``.
      - Certificates, unit settings, and owners and modes of files count as drift.
        If ``status`` reports drift, run ``rolling_restart``.
      - The role ``aether_tls`` refuses a new ``aether_cluster_secret`` for a running
        node, which could not join the others with it. Run ``full_restart`` without
        the role.
      - With ``ansible_pipelining=false`` in the inventory, secrets pass through temporary
        files. Remove that setting where sudo allows pipelining.
      - Without ``ansible_host``, a member's address is ``ansible_ssh_host``. It was
        the inventory name. Set ``aether_address`` to keep the peer lists of a running
        cluster.
      - undeploy - with the id of the deployed version, it removes the application.
        It did nothing if Aether had it under an earlier id. Check that no pipeline
        relies on that.
      bugfixes:
      - A failed restart is rolled back also if no leader was known, as always with
        the runbook's API.
      - A graceful step no longer lowers a slice to one instance because of a stale
        entry.
      - A host that was cloned, renamed or given another member's address is explained.
        The advice was to purge or remove a healthy member.
      - A keeper never restores an older state in place of one that has a newer format.
      - A node of 1.0.0-rc4 has 120 s to get its seat in playbooks, too, unless you
        set ``aether_ready_timeout``.
      - A playbook that changes members fails if a slice that ran before is gone,
        and stops no member while writes hang.
      - A renewed certificate is drift. Certificates are written in the member's step,
        and a rollback restores the previous ones.
      - A started node that refuses the key or certificate of the playbooks is not
        restarted again. A member is rolled back.
      - A step keeps the subscriptions of an instance that a new leader has started
        too many, and no longer wants one on the member that restarts.
      - A variable whose value is ``omit`` counts as not set.
      - An authority from plain ``openssl req -x509`` also works from Python 3.13
        on. Other errors of a certificate have OpenSSL's reason.
      - An event log of more than 2 MiB could hide a lost subscription.
      - An upload is not sent to another member after its receiver has stopped answering,
        as with a full heap.
      - Ctrl-C at the start of a task could end the run with "A worker was found in
        a dead state", and leave its lock.
      - Each imported playbook checks its variables, not only the first one of a run.
      - If a stale ``UNLOADING`` or ``UNLOAD`` entry keeps an instance from starting,
        ``status`` says so, and ``site`` and the other playbooks that change members
        restart one member.
      - If the entry of an unloaded instance comes back, a drain waits 33 seconds.
        A repeated unload could remove the next instance.
      - Keepers keep the subscription of a slice when they remove a surplus instance.
      - Keepers resume their repairs at most 90 seconds after a playbook was killed,
        not after up to an hour. They stand back for as long as a run lives, also
        after its lock has expired. Run the playbook ``keeper`` to get this.
      - Peer lists use ``ansible_ssh_host`` where ``ansible_host`` is not set.
      - The advice to use ``--ask-become-pass`` also appears with sudo-rs and doas.
      - The playbook ``keeper``, and those that change members, restart a keeper that
        hangs.
      - The playbooks respect ``ansible_pipelining=false`` in the inventory. Secrets
        then pass through Ansible's temporary files.
      - The role ``aether_tls`` refuses certificate files for an API that ignores
        them, and another cluster secret for a running node.
      - The roles ``aether_plan`` and ``aether_step`` in one serial play no longer
        report healthy hosts as unreachable.
      - The support bundle no longer says that a node with the runbook's API runs
        without its configuration and TLS.
      - Variables of plays, ``vars_files``, imports and roles count in plans, peer
        lists, endpoints and checks. An imported ``site`` with ``aether_jar`` in its
        ``vars`` started no node, and ``upgrade`` found nothing to change.
      - With an ``aether_stop_timeout`` above 70 seconds, a keeper's restart could
        leave its node stopped.
      - Your own variables ``host_plan``, ``run_end`` and ``member_step`` no longer
        break the playbooks.
      - '``bin/test`` no longer retries a test that has seen a lost majority, lost
        messages or lost data.'
      - aether_drain - a refusal with ``routes_at_risk`` names the playbook after
        which the drain is safe.
      - aether_drain - a stale entry on another member no longer refuses a drain with
        ``unsettled``.
      - aether_install - installing Java keeps the host's default ``java``.
      - aether_install - without a JAR, it refuses before it changes the host.
      - aether_preflight - with ``serial``, the hosts of later batches do not count
        as unreachable.
      - authority - a wrong or missing ``aether_tls_ca_passphrase`` fails. It replaced
        the key of the authority.
      - remove_node - a member that was drained before could be cut off while it still
        served, and the application could be lost. Such a member now stops or restarts
        first, and members that leave get no requests once peer lists shrink.
      - remove_node - members that leave stop before the leader restarts, which could
        otherwise remove their instances and subscriptions.
      - remove_node - names a dead member as removed, and no longer advises to repair
        its host.
      - scale_slices, aether_blueprint, aether_drain - a minimum that the autoscaler
        has raised no longer refuses a lower count or ``make_room``. Lowering it needs
        an ADMIN key.
      - scale_slices, undeploy, aether_blueprint - find a version that ``deploy``
        has released under a new blueprint id. Scaling was refused with ``owned``,
        and a deletion did nothing.
      - support_bundle callback - where a play sets secrets or addresses that a second
        command would lack, it says how to gather the bundle instead.
      known_issues:
      - On the April builds, a graceful change can still fail requests and lose messages,
        above all if the leader leaves. ``docs/real.md`` has the figures. Use ``switchover``
        if you cannot afford that.
      major_changes:
      - 'aether_roll - with ``aether_install`` and ``aether_tls`` in your own play
        with ``serial: 1``, the role forms a cluster and rolls in a changed setting,
        JAR or certificate. The playbooks use it for each member, too.'
      minor_changes:
      - A playbook warns when it downgrades a keeper, and refuses if that keeper could
        not read the newest saved state.
      - A relative file that is not in the working directory is also found beside
        the playbook or role, and in its ``files``.
      - In your own play, each role checks its variables before it changes a host,
        and follows ``aether_instance``. It refuses a parameter of one role that the
        plan or the node would miss.
      - Plans, ``preflight`` and the role ``aether_tls`` check certificate files and
        API keys before a host changes. A change of authority that skips a step is
        refused, with the missing step. Certificate files have only run on simulated
        nodes.
      - README's installation no longer holds back ``cryptography``.
      - The certificate files of a node may be DER, PKCS#7 or PKCS#12. With ``aether_tls_own_ca``,
        ``aether_tls_ca`` may name the trusted authorities.
      - The last lines of a change name the routes and subscriptions that it has repaired,
        and for how long they may have been lost.
      - Without ``aether_api_key`` and a cluster secret, playbooks, keepers and the
        exporter use the first ADMIN key of ``aether_api_keys``.
      - '``bin/quickstart`` and ``bin/test`` work in a container and without root.
        There, or with ``--local``, the quickstart grows a cluster of local processes
        with the modules, because the playbook ``add_node`` needs systemd.'
      - aether_host_info - new option ``lock_path`` and result ``stale_lock``.
      - aether_host_info - new results ``unit_digests``, ``permissions``, ``saved_states``,
        ``keeper_collection`` and ``boot_id``. ``aether_preflight_info`` returns ``boot_id``,
        too.
      - aether_host_info - return ``credentials``.
      - aether_plan - ``aether_change=apply`` chooses the change by itself. The role
        publishes its order as the group ``aether_nodes_planned``.
      - aether_plan_info - new options ``differing`` and ``order``.
      - aether_service - add the option ``for_next_start``.
      - aether_service - the role writes a node's files for its next start.
      - remove_node - a graceful run lowers counts first, so that an instance mostly
        moves once.
      - status - names a lock whose run has died, with the command that breaks it.
      - status - names a removed node that is connected again, and a saved state that
        the keepers have passed over.
      - status, site - drift covers all that a restart would write. That includes
        each setting of the unit, the path of Java, and the owner and mode of each
        file.
      release_summary: '**Do not remove members with version 0.8.0.** On Aether 1.0.0-alpha
        and the April candidate, its

        ``remove_node`` can take the application down after a drain, and still succeed.


        **A killed playbook stopped the keepers'' repairs for up to an hour.** Run
        ``site`` once: it installs

        keepers that resume within two minutes.


        **Variables of plays, imports and roles now take effect.** They were partly
        ignored, so run your

        playbooks with ``--check`` first.


        ``docs/site/upgrade-the-collection.md`` has the steps, and names the secrets
        that you should replace.

        The roles now form and change a cluster in your own playbook. Support of Aether
        1.0.0-rc4 is a

        preview that has run only on simulated nodes.

        '
      security_fixes:
      - A full restart sends the secrets of the nodes with pipelining, too.
      - A part of the password in ``aether_jar_url`` was printed and logged if it
        had a ``/``. Such passwords now work. Passwords in ``aether_monitoring_pip_arguments``
        and in the URL of a proxy could be shown, too. Change those that your logs
        have.
      - A private key in the file of ``aether_tls_cert`` or ``aether_tls_ca`` is no
        longer copied to ``node.pem`` or ``ca.pem``, which every user of the host
        could read. Replace such a key. Certificates no longer open ``aether_config_dir``
        to all users.
      - support_bundle - removes the arguments of ``aether_state_copy``, and the parts
        of a password that an error quotes.
    fragments:
    - credentials.yml
    - drift-and-hosts.yml
    - keepers-and-scaling.yml
    - quickstart.yml
    - removal.yml
    - roles.yml
    - settings.yml
    - summary.yml
    objects:
      role:
      - description: Part of the playbook verify and of aether\_roll \- check the
          cluster, and release its lock
        name: aether_verify
        namespace: null
    release_date: '2026-12-31'
