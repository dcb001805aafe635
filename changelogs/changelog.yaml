ancestor: null
releases:
  0.1.0:
    changes:
      minor_changes:
      - Plays drain members, upload the JARs of slices, and apply blueprints. Each waits until every
        member shows the change.
      - preflight checks whether hosts are ready, with all findings in one list.
      - A lock on the hosts keeps two runs from changing one cluster at once.
      - API keys and TLS come from a vault. status shows when certificates expire.
      - Nodes with the API of the scaling runbook work, too (``aether_api=runbook``).
      release_summary: The first release. It forms a cluster on hosts with systemd, adds, removes, replaces
        and restarts members, and scales slices. Before each step it computes the majority from every
        member's own answers.
    modules:
    - description: Put the JAR of a slice into the cluster's repository
      name: aether_artifact
      namespace: ''
    - description: Scale a slice, apply a blueprint or take one away, and wait until it is true
      name: aether_blueprint
      namespace: ''
    - description: Check a node's configuration against the product's own rules
      name: aether_config_check
      namespace: ''
    - description: Take every slice off a node, or put it back on duty
      name: aether_drain
      namespace: ''
    - description: What a host has of Aether, in one look
      name: aether_host_info
      namespace: ''
    - description: Report members, leader, soundness, margin and slices of a cluster, and wait for conditions
      name: aether_info
      namespace: ''
    - description: One host's part of the lock that keeps two runs from changing a cluster at once
      name: aether_lock
      namespace: ''
    - description: Wait until a node is a member, is gone, or is connected
      name: aether_node
      namespace: ''
    - description: Say what growing, starting or rolling a cluster would do, and what speaks against
        it
      name: aether_plan_info
      namespace: ''
    - description: Judge whether hosts are ready for a cluster, all findings at once
      name: aether_preflight
      namespace: ''
    - description: What a host offers a node, in one look
      name: aether_preflight_info
      namespace: ''
    - description: Fail unless the cluster holds the majority, or is complete
      name: aether_quorum_check
      namespace: ''
    - description: Find out on a host which ports of which peers it reaches
      name: aether_reach_info
      namespace: ''
    - description: Fail when a node runs with less than it was given
      name: aether_start_check
      namespace: ''
    - description: What a host knows of the last start of its Aether node
      name: aether_start_info
      namespace: ''
    plugins:
      filter:
      - description: The lists of peers on the hosts' disks, where the API shows none
        name: disk_lists
        namespace: null
      - description: Endpoints of nodes at addresses that the lists on the hosts' disks have and the
          inventory has not
        name: elsewhere
        namespace: null
      - description: Addresses of a node on the hosts' disks that the inventory does not have
        name: former
        namespace: null
      - description: The nodes whose service does not run
        name: halted
        namespace: null
      - description: The sha256 of a file on the controller
        name: jar_checksum
        namespace: null
      - description: Whether this run may change the cluster, by what the hosts answered
        name: lock_verdict
        namespace: null
      - description: The hosts that could be looked at
        name: looked_at
        namespace: null
      - description: The nodes on which an interrupted run left its mark
        name: marked
        namespace: null
      - description: The members a cluster should have, from inventory variables
        name: members
        namespace: null
      - description: The hosts that a plan names for a step, in the plan's order
        name: planned
        namespace: null
      - description: What is wanted of hosts and what they showed
        name: preflight_hosts
        namespace: null
      - description: Whom every host asks in preflight
        name: preflight_targets
        namespace: null
      - description: Whether a question of preflight was not answered
        name: preflight_unanswered
        namespace: null
      - description: The nodes that a rolling restart of this token has restarted already
        name: restarted
        namespace: null
      - description: The nodes that were taken out and stay in every list
        name: retired
        namespace: null
      - description: The nodes whose list on disk has an address that the inventory does not have
        name: stale
        namespace: null
      - description: The nodes whose host could not be looked at
        name: unreachable
        namespace: null
    release_date: '2026-11-28'
  0.2.0:
    changes:
      breaking_changes:
      - '``aether_group`` names the group of the inventory that holds the cluster. The Unix group of
        the node is ``aether_user_group``. The former meaning works, and is refused where both are possible.'
      - Members are drained only with ``aether_drain=when_possible`` or ``always``.
      - '``aether_roll_lists=false``, ``aether_finish=full_restart`` and ``aether_restart_token`` are
        refused, with the new way. ``aether_serial`` has no effect.'
      - '``kind`` in ``failure`` is more exact in some cases, such as ``newer_state`` instead of ``refused``.
        The list ``kinds`` has both names.'
      - An entry of ``aether_java_options`` may have blanks. Specifiers and variables of systemd (``%h``,
        ``$HOME``) are not replaced in it.
      bugfixes:
      - Plays work with ansible-core 2.18, and whatever ``strategy``, ``any_errors_fatal`` and ``task_timeout``
        are in ``ansible.cfg``. With ``strategy = free``, replace_node stopped a healthy member.
      - Plays fail if the inventory has no host of the cluster, or if ``--tags`` leaves out every step.
        They reported success.
      - Plays refuse a host whose node belongs to another cluster, also as ``aether_old_host``.
      - replace_node restarts the members that have the former address of the node. They cut off the
        new host every 19 seconds.
      - aether_blueprint restores the former blueprint if a slice of the new version cannot start.
      - A run keeps the lock when a host reboots or a confirmation takes long.
      - A member that answers slowly or with nonsense neither holds up nor fails a task while the others
        are healthy.
      - Hosts with a strict umask work, and so do hosts whose own name leads to 127.0.1.1. Lines that
        were added to ``aether.env`` stay.
      deprecated_features:
      - every module - ``members`` is the name of the option ``voters``, and the results have ``ids``
        and ``healthy`` beside ``voters`` and ``sound``. New plays should use the new names.
      major_changes:
      - Every change of members shows a plan in which the cluster keeps its majority. Several nodes
        are added or removed in one run. A member that does not come back gets its former configuration
        and release back.
      - Modules find members, API key and TLS in the inventory. Tasks need no ``endpoints``, ``delegate_to``
        or ``become``.
      - A keeper on each host saves the cluster's state, and puts it back after a power cut or a lost
        majority. To go without, set ``aether_keeper`` to false.
      minor_changes:
      - New plays - upgrade, full_restart, recover, save_state, restore_state, capacity, thresholds,
        monitoring and support_bundle.
      - '``aether_config`` adds sections to the nodes'' configuration, such as a database, which preflight
        tests from every host. ``aether_app_access`` says who may use the application''s port. The module
        aether_settings changes values at run time.'
      - Nodes look for slices in the cluster's own repository first. If yours are in the Maven repository
        of each host, set ``aether_repositories`` to ``[local, builtin]`` before you restart a member.
      - A host that boots starts its node when that can join, without a controller.
      - One inventory can hold several clusters (``aether_group``). ``aether_via`` asks the members
        from another host.
      - status shows what needs attention, with the command that fixes it. Messages end with a code
        that the manual explains.
      - The callback progress shows the plan, each finished step and what fails.
      - Wrong variables, a full disk, and changes that would overload the remaining members are refused
        before the first step.
      release_summary: One plan for every change of members, and keepers that save the cluster's state
        on its hosts. The names of release 0.1.0 go on working, or are refused with a sentence that
        names the new way.
      removed_features:
      - filters disk_lists, elsewhere, former, halted, looked_at, marked, preflight_targets, preflight_unanswered,
        restarted, stale and unreachable - the modules find these values themselves.
      - roles aether_service and aether_roll - use aether_plan and aether_step. They fail with a sentence
        that says so.
      security_fixes:
      - No single member can make a change look safe, write files outside of a saved state, forge lines
        of output, or exhaust the controller's memory.
      - API keys, cluster secrets and the password in ``aether_jar_url`` are removed from output and
        logs.
      - A line break in a value of the inventory could add lines to a unit. It is refused.
    modules:
    - description: Measure the load of the members, and advise whether to scale
      name: aether_capacity_info
      namespace: ''
    - description: Test whether a host can use the databases of its node
      name: aether_database_info
      namespace: ''
    - description: Refuse an inventory or a command that the plays would misunderstand
      name: aether_inventory_check
      namespace: ''
    - description: Write a node's configuration, start, restart or stop its service, and report how
        it started
      name: aether_service
      namespace: ''
    - description: List, set or remove configuration overrides and logging levels
      name: aether_settings
      namespace: ''
    - description: Save the state of a cluster to a directory, and restore it
      name: aether_state
      namespace: ''
    - description: Compare the state of the members with each other and with a saved one
      name: aether_state_info
      namespace: ''
    - description: Put what the members and their hosts show into one file on the controller, without
        secrets
      name: aether_support_bundle
      namespace: ''
    - description: Collect logs and facts of a node's host for a support bundle
      name: aether_support_info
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
      filter:
      - description: The value of ExecStart for a program and its arguments
        name: command_line
        namespace: null
      - description: The lines of an environment file of systemd
        name: environment_lines
        namespace: null
      - description: Whether the controller has a collection
        name: installed_collection
        namespace: null
      - description: The newest state that keepers have saved on their hosts
        name: newest_state
        namespace: null
      - description: Make the configuration of a node
        name: node_configuration
        namespace: null
      - description: Check a value for a unit of systemd
        name: plain_value
        namespace: null
      - description: The code that the keeper and the exporter share with the plays
        name: program_files
        namespace: null
      - description: Check the name of a service
        name: service_name
        namespace: null
      - description: The lines of the keeper's unit that let it write to its folder
        name: state_folder_lines
        namespace: null
      - description: Give a value the type of its variable
        name: typed
        namespace: null
      - description: The hosts, unless check\_inventory.yml has checked them already
        name: unchecked
        namespace: null
      - description: Whether variables of a host use facts that were not gathered
        name: uses_facts
        namespace: null
      - description: Hide passwords and tokens in a text
        name: without_credentials
        namespace: null
      - description: Why a host is not the old host of a member that is replaced
        name: wrong_old_host
        namespace: null
    release_date: '2026-12-20'
  0.3.0:
    changes:
      bugfixes:
      - Keepers restart a member that never gets ready after a power cut, and do not save a version
        that cannot start.
      - An old entry of a slice neither counts as an active instance, nor makes members count as out
        of sync.
      - A member that gets its former configuration back gets its former secrets, too.
      - aether_blueprint - a former version that comes back runs on as many members as before.
      minor_changes:
      - The play deploy and the module aether_deploy release a new version of an application, ask it
        on every member, and put the former version back if it is bad.
      - upgrade watches the first member for a minute, and gives it the former release back if it is
        worse than the others (``aether_trial_seconds``).
      - Changes of members keep to ``aether_window``, wait for ``aether_pause``, write a report to ``aether_report_dir``,
        and take less time.
      - Keepers apply a blueprint again that the cluster has removed because a slice could not start.
      release_summary: Applications are released with one command, and an upgrade is tried on one member
        first.
    release_date: '2026-12-21'
  0.3.1:
    changes:
      bugfixes:
      - aether_state - a blueprint's file that is kept in the cluster as something other than a text
        no longer ends a save.
      - deploy - the cluster's lock lasts as long as the longest release, so no other run can begin
        during a migration.
      release_summary: Two fixes, and changes of members that need less processor time on the controller.
    release_date: '2026-12-21'
  0.3.2:
    changes:
      bugfixes:
      - deploy - the former version also comes back if the new one has other slices, or a member is
        down. A good version stays if ``aether_min_healthy_time`` is longer than ``aether_healthy_deadline``.
      - deploy - migrations keep the number of instances. No advice opens routes that are for signed-in
        users.
      - A keeper that hears no other one does not save an empty cluster over the state. Keepers work
        with a key that may only read, and on hosts with IPv6 only.
      - replace_node checks the new host before it stops the old member, and stops the old keeper. ``aether_purge``
        also removes the keeper and its secrets.
      - If members run and none answers the controller, no play advises to stop them.
      - The lock is returned if the last check of the cluster fails.
      - Relative paths begin in the working folder, not in the collection.
      - With ``-e aether_group``, retired and monitoring hosts still belong to their own cluster.
      - Two nodes that share their folders, a nested value for aether_settings, and ``aether_state_host``
        without a path are refused.
      minor_changes:
      - aether_blueprint, deploy - a change of what a blueprint has besides its slices is applied, too.
      release_summary: Fixes of deploy, of the keepers and of changes of members.
    plugins:
      filter:
      - description: The monitoring hosts of one cluster
        name: watching
        namespace: null
    release_date: '2026-12-21'
  0.4.0:
    changes:
      bugfixes:
      - Only upgrade and full_restart change the release of a member.
      - No member restarts or leaves while a database migration runs.
      - restore_state failed at its first task.
      - An empty variable of the command is not set, and a list of names may be a text. ``--start-at-task``,
        a value that Ansible would cut at a blank, and an ansible-core before 2.18 are refused.
      - No message shows a value that may be a secret. A missing vault value is no error while nothing
        uses it.
      - The values of ``aether_extra_env`` win over lines that release 0.1.0 has left in ``aether.env``.
        Remove the lines of variables that you no longer set.
      - An entry of ``aether_java_options`` is one argument, with its blanks.
      - '``aether_via`` signs in to its host like every task.'
      - deploy refuses a JAR with other code under a version that runs. The old code went on.
      - Keepers do not save a first release that cannot start. What people have deleted stays deleted,
        whatever the clocks say.
      - preflight finds the same mistakes in a configuration as the plays that change members.
      minor_changes:
      - deploy, aether_artifact and aether_blueprint copy JARs to the hosts' disks, where they may have
        any size and survive a power cut. A new cluster looks there first. An existing one keeps its
        order until ``aether_repositories`` says otherwise.
      - A cluster may have up to 15 members. A change like 3 to 9 goes by way of the sizes in between.
      - Java is installed with apt, dnf, yum or zypper. A host that has Java needs no package manager.
      - New plays - undeploy and migrations, with the module aether_application. slices shows the released
        versions.
      - A play returns the cluster's lock however it ends, so the next job of a pipeline runs at once.
      - Changes of members and keepers start instances that the product has given up.
      - deploy refuses slices that lack a section or a subscriber. ``aether_config`` refuses more values
        that the product cannot use, such as a password that is not ASCII.
      - full_restart leaves no saved state on the controller.
      release_summary: The JARs of slices lie on the hosts' disks, a cluster may have 15 members, and
        hosts may have any Linux with systemd.
    modules:
    - description: Show what is released, and repair migrations of databases
      name: aether_application
      namespace: ''
    plugins:
      filter:
      - description: Make the alert rules for Prometheus
        name: alert_rules
        namespace: null
    release_date: '2026-12-22'
  0.5.0:
    changes:
      bugfixes:
      - A cluster that cannot be reached, or refuses the key or TLS, is not reported as
        one without a majority.
      - A release and a restore apply a blueprint again if instances stay away. A restore
        ends with a warning if each slice has its minimum, and so does a change of members.
      - The end of a change restarts the oldest member if instances are missing because
        all writes hang.
      - Members that want different numbers of the same slices, none with a majority,
        no longer count as a lost majority. The leader's numbers are saved.
      - A support bundle no longer takes a write that is on its way for a member out of sync.
      - Requests to the members no longer fill Ansible's log file.
      - progress - a play in a terminal could hang for good when it printed lines.
      - A file that a play cannot write, on the controller or on a host, is found
        before the first change.
      - A keeper whose node becomes the leader copies the state to ``aether_state_copy``.
        A slow copy does not keep it from saving.
      - A node that loses a connection right after its start is started again. The
        play took the network for blocked.
      - A play can read the defaults of a role after it again, and ``aether_preflight``
        takes all its former parameters.
      - A release and the trial of an upgrade fail without a good answer to ``aether_check_path``.
        Values of ``aether_check_headers`` may be numbers.
      - A restart that ``aether_window`` has ended goes on for a week at most. Later
        restarts leave no member out.
      - A slice keeps its number of instances when members restart or leave, and when
        the leader changes. Each restart could cost an instance until none was left.
      - A slice that the autoscaler has scaled is saved with its whole blueprint,
        and comes back after a power cut.
      - A task ends with its run, also after SIGKILL and on the host of ``aether_via``.
        It first starts a member that it has stopped. SIGHUP and SIGQUIT return the
        lock.
      - After a power cut, keepers restore the state when all members are connected,
        and form a cluster without a leader anew after 30 seconds. They do not take
        a state for damaged while they read it.
      - An empty ``aether_monitoring_prometheus_service``, ``aether_monitoring_promtool``
        or ``aether_tls_cryptography_package`` means none again.
      - An old entry of an instance that runs needs no attention in ``status``, and
        plays do not wait for it.
      - An upgrade that was interrupted in its trial repeats it before the next member
        stops.
      - Facts that the inventory uses are gathered also if a cache has them.
      - If one member is out of sync when a cluster has formed anew, its keeper restarts
        it at once. The restore waited 30 seconds for it.
      - If the members also use a remote repository, a restore goes on when no host
        has a JAR.
      - In a play of your own, each task of a module that asks the cluster loaded
        the whole collection again, which took 0.4 s.
      - Keepers restart nodes that are out of sync one after the other.
      - Keepers, changes of members and deploy put the released version back when
        the product's autoscaler has started an older one, and status names that.
      - Line ends and a byte-order mark are taken off values of one line, also in
        ``aether_config``. A node with such a value gets the corrected one at its
        next restart. ``aether_jar_sha256`` may be a line of ``sha256sum``.
      - Messages of plays name variables, and messages of your own tasks name options.
      - No member is restarted if the JAR of a slice that runs is nowhere, or if a
        drop-in would replace its command line.
      - No play overwrites a unit or aether.toml that the collection has not written.
        The refusal names the play adopt.
      - Plays and keepers wait less for a member whose host is down.
      - The check of a database uses ``host``, ``port`` and ``database`` if they stand
        beside ``async_url``, as the nodes do. It knows reserved connections, and
        the limits of a user and a database. An IPv6 address in the URL needs ``host``.
      - The filter ``node_service`` takes the step of ``results_of`` again. Five filters
        that are gone name the new way.
      - The note of a drain does not keep ``site`` from starting a cluster, and a
        good restart leaves none.
      - The version of a migration may be above 1000, such as a date.
      - Under AWX and ansible-runner, a play that needs a confirmation is refused
        without ``aether_yes``. It waited for good.
      - Versions of applications are ordered as Maven orders them, so 1.0.0-rc1 comes
        before 1.0.0.
      - Versions such as ``1.2.3.Final`` and ``2026.01.05`` are written as the nodes
        write them.
      - What ``deploy`` has released is saved without its file, also after a repair
        or after the autoscaler. The file is accepted with its own id.
      - With ``api=auto`` most endpoints choose the dialect. Before, a single one
        could.
      - aether_artifact - with ``aether_via``, or with ``endpoints`` of the inventory,
        the JAR gets to the hosts' disks. If it cannot, the task warns.
      - aether_info - ``settled`` is false if no member shows the slices.
      - aether_keeper - a keeper finds the node's JAR also if ``aether_install_dir``
        is set.
      - deploy - an application with the minimum of each slice stays, with a warning.
        ``release.missing`` has the instances that it lacks.
      - deploy - needs no ssh if the cluster asks its own repository first, and takes
        a blueprint that is on the host of ``aether_via``.
      - deploy - removes no library from the hosts, and no version that the autoscaler
        may start again.
      - deploy warns if a node keeps the former version loaded.
      - deploy, restores and keepers apply a blueprint again when the product has
        removed it because a caller started too early.
      - keepers - after a power cut, they do not wait two minutes for a keeper of
        the first kind on the leader's host.
      - status does not count on a member that a peer list has at a former address.
      - undeploy - ends well if a node is stuck in unloading a slice, and names that
        node.
      - upgrade restarts a member that runs another release than its link names.
      minor_changes:
      - A Java 25 in ``/usr/lib/jvm`` or ``/opt`` is used if ``java`` is too old,
        and the Python of Ansible if ``/usr/bin/python3`` is. ``preflight`` says when
        a system has no package of Java 25.
      - A saved state has the JARs from the hosts' disks, so it rebuilds a cluster
        on fresh hosts. That holds for ``save_state``, ``full_restart`` and the keepers.
        A restore puts the JARs where the nodes look, also one on a host or by the
        keepers.
      - Aether 1.0.0-rc1, rc2 and rc3 are refused by their name, with the code ``release``.
        Keepers and the boot helper leave their nodes alone.
      - Alerts have the annotation ``runbook_url`` only if ``aether_monitoring_runbook_url``
        is set. Its default named a page that does not exist.
      - Applications, migrations, saved states and keepers support Aether 1.0.0-rc4.
        Fewer than 3 instances are refused before anything is sent, and a state of
        the April builds can be restored there. Keepers of rc4 restart nothing.
      - Every play works behind a jump host, without a variable. If the controller
        reaches the hosts by ssh only, the requests go through them.
      - In ``ansible-doc -l``, what is only a part of a role or a play says so first.
      - In a job of AWX, ansible-runner or a pipeline, ``save_state`` leaves a copy
        on the hosts. Bundles and saved states go to the job's artifacts or to ``aether_artifacts_dir``,
        and a play warns of each file that will be lost.
      - Notes of drains lie on the hosts, so any controller finishes an interrupted
        drain.
      - On Aether 1.0.0-rc4, ``site`` forms a cluster, and forms it anew after a halt
        or a power cut. ``add_node``, ``remove_node``, ``upgrade``, ``full_restart``
        and ``recover`` form it anew with a downtime, and ask first. The inventory
        needs ``aether_cluster_secret``.
      - The build that earlier pages called 1.0.0-rc1 is called the April candidate.
        The published 1.0.0-rc1 is another release.
      - The plan measures the processors of the hosts only if it could refuse because
        of them, so not for ``add_node``, ``full_restart``, or with ``aether_allow_overload``.
        Its result ``capacity`` then has the load that the nodes tell.
      - The play ``adopt`` takes over a cluster that was installed by hand, one member
        at a time, with its release, its configuration and the JARs of its slices.
        With ``--check`` it prints the variables for the inventory.
      - The play ``uninstall`` removes a cluster from its hosts. Saved states stay
        unless ``aether_remove_states`` is set.
      - The plays ``status`` and ``preflight`` name the release of Aether. ``preflight``
        downloads the JAR of ``aether_jar_url`` to the controller for that.
      - The plays refuse parts of a command that would have no effect, or another
        one than they say, such as ``-c local``, ``--step``, ``deploy --limit`` or
        ``-e check_path=...``.
      - The plays that change members are faster. They leave out visits to hosts that
        have nothing to install and no keeper to stop, and with pipelining the cluster's
        lock needs no module.
      - The variables of deploy, undeploy, scale_slices and migrations begin with
        ``aether_``, such as ``aether_blueprint`` and ``aether_migration_retry``.
        Their former names work as before.
      - With ``aether_purge``, drop-ins and files of others stay on the host.
      - With ``aether_via``, only the requests go through that host, which needs no
        httpx any more. Saved states are written on the controller.
      - With only ``cluster_secret``, a node of 1.0.0-rc4 that demands an API key
        gets the admin key that follows from the secret. So a keeper without ``aether_keeper_api_key``
        now gets the secret, also without TLS.
      - '``aether_host_info`` returns ``last_id``, ``aether_service`` has the option
        ``identity``, and ``aether_state_info`` has ``refuse_unfit``.'
      - '``aether_plan_info``, ``aether_node``, ``aether_quorum_check`` and ``aether_drain``
        know Aether 1.0.0-rc4. A member is replaced under a fresh id, and a drain
        cannot be undone there. This is built from its sources, not yet run on a real
        node.'
      - '``upgrade`` leads from 1.0.0-alpha or the April candidate to 1.0.0-rc4 with
        the applications, and back if the new cluster does not form.'
      - aether_monitoring - the alerts AetherClusterHalted and AetherMemberEnded,
        for 1.0.0-rc4.
      - aether_node - the option ``check_headers``, and with it ``aether_check_headers``,
        count for the trial of an upgrade.
      - aether_service - the option ``snapshot`` keeps files on the disk, and puts
        them back later.
      - deploy - copies the libraries of ``[shared]`` and ``[infra]``, and so do changes
        of members and restores. It refuses a new slice whose library or called slice
        is missing, or that needs a newer library than the nodes have loaded.
      - deploy - shows a table of the slices that change, and one line for each reason
        of a refusal. The tables of ``status`` and ``slices`` are narrower.
      - full_restart, recover - before a node stops, a scratch node starts on each
        host with the new JAR and configuration, in a network of its own. If it fails,
        the play refuses with the node's reason. ``aether_scratch_node=false`` does
        without it.
      - full_restart, recover - if the cluster does not form or get its state, the
        former release and configuration come back with the state. The play fails,
        and says how long the cluster was down. ``aether_go_back=false`` leaves the
        nodes as they are.
      - rehearse - the new play starts three nodes of the inventory's JAR on one host,
        apart from the cluster, and shows in a table whether they do what the plays
        rely on. The module ``aether_rehearsal`` does the work.
      - site copies the JARs of slices to hosts that lack them, with the new module
        aether_slice_jars.
      - status shows the node ids of 1.0.0-rc4, and names a halted cluster, one that
        waits to form, a rebooted host and an open replacement.
      - status, site and every change of members compare what runs on the hosts with
        the inventory - command line, drop-ins, addresses in peer lists, release,
        configuration and JARs. Without ssh or root, status says that it has not compared
        them.
      release_summary: The plays operate Aether 1.0.0-rc4, which is built from its
        sources, not yet run on a real node. They release applications of several
        slices, take over a cluster that was installed by hand, and work behind a
        jump host. New plays are adopt, rehearse and uninstall.
    fragments:
    - adopt.yml
    - anew.yml
    - applications-on-rc4.yml
    - compat.yml
    - deploy.yml
    - drift.yml
    - evidence.yml
    - jump.yml
    - kinds.yml
    - manual.yml
    - rehearse.yml
    - replace.yml
    - restart.yml
    - speed.yml
    - summary.yml
    - which.yml
    - whole.yml
    modules:
    - description: Part of play adopt \- prepare a host whose node was installed by
        hand
      name: aether_adopt
      namespace: ''
    - description: Part of play adopt \- compare nodes that were installed by hand
        with the inventory
      name: aether_adopt_check
      namespace: ''
    - description: Part of play adopt \- read a node that was installed by hand
      name: aether_adopt_info
      namespace: ''
    - description: Part of play rehearse \- try what the plays rely on, with three
        nodes on one host
      name: aether_rehearsal
      namespace: ''
    - description: Part of several plays \- start nodes that reach nothing, to see
        whether they start
      name: aether_scratch
      namespace: ''
    - description: Part of role aether\_plan \- copy JARs of slices to the hosts that
        lack them
      name: aether_slice_jars
      namespace: ''
    - description: Part of play uninstall \- remove the node, the keeper and the exporter
        from a host
      name: aether_uninstall
      namespace: ''
    plugins:
      filter:
      - description: Part of role aether\_install \- why the collection cannot operate
          the release of a JAR
        name: jar_refusal
        namespace: null
      - description: Part of role aether\_install \- whether a host lacks a folder,
          or has it with another owner or mode
        name: lacks_folders
        namespace: null
      - description: Part of play full\_restart \- what a host keeps, so that a full
          restart can be undone
        name: note_for_way_back
        namespace: null
      - description: Part of role aether\_keeper \- whether the state of a cluster
          with this API can be saved
        name: shows_state
        namespace: null
      - description: Part of several plays \- how many nodes start at the same time
          when the newest plan forms a cluster
        name: starts_at_once
        namespace: null
      - description: Part of play uninstall \- what is removed from which host
        name: uninstall_plan
        namespace: null
      - description: Part of play full\_restart \- plan how the former cluster comes
          back after a full restart has failed
        name: way_back
        namespace: null
    release_date: '2026-12-27'
