release_summary: |
  **Version 0.7.0 could lose messages and JARs without an error.**

  On Aether 1.0.0-alpha and the April candidate, a drain or a lower instance count could delete a
  slice's subscription. If a slice subscribes to a topic, run ``site`` and then ``rolling_restart``
  once with this version.

  With two clusters on one host, ``uninstall`` of the old side could delete the slice JARs of the side
  that had the traffic. Do not run it with 0.7.0. If you have, deploy each application again.

  ``docs/site/upgrade-the-collection.md`` has both procedures. This version also restarts hung nodes,
  warns of a small heap, and lets alerts follow a switchover. Support of Aether 1.0.0-rc4 is a
  preview that has run only on simulated nodes.

major_changes:
  - >-
    ``status`` names lost subscriptions, and members that still call an instance which has unloaded.
    ``site``, the keepers and ``aether_routes`` repair both. New are ``routes.lost_messages`` in the
    result of ``aether_info``, the metric ``aether_slice_loses_messages``, and the alert
    ``AetherMessagesLost``.
  - >-
    ``site`` restarts a node that hangs, and on the April builds so does its keeper. Both do so only
    if the other members have a majority, or most hosts have saved the state. ``aether_host_info``
    returns ``hangs``.
  - >-
    monitoring - one exporter watches both sides of a blue-green pair, and the alerts follow the
    traffic. Run ``monitoring`` once. New are ``aether_monitoring_groups``, the metrics
    ``aether_side_*``, and the alert ``AetherTrafficNotWatched``.

breaking_changes:
  - >-
    ``verify`` fails on a lost subscription. The full porting guide is
    ``docs/site/upgrade-the-collection.md``.
  - >-
    deploy, switchover, scale_slices - refuse a version that loses all routes. On the April builds
    they also refuse a new slice with a scheduled task, which hangs at its start. To override that,
    put ``no_routes`` or ``scheduled_task`` into ``aether_deploy_allow``, or into the new option
    ``allow`` of ``aether_blueprint``.
  - monitoring - a side in standby has only the metrics ``aether_side_*``, and none of its members.
  - >-
    capacity - full heaps lead to the advice ``size_up`` instead of ``scale_out``, and
    ``AetherHeapHigh`` no longer advises more nodes. Each node keeps the metrics of all members.
  - Stop the keeper before you pause a node, as for a heap dump. It would restart the node.
  - >-
    On 1.0.0-rc4, a saved state with a paused scheduled task has the new format 3, which earlier
    versions of the collection refuse.

minor_changes:
  - >-
    Plays visit the hosts less often, most of all in a graceful change. They leave a keeper alone
    that runs with the right files, and they use pipelining. ``aether_host_info`` returns ``drains``.
  - >-
    ``bin/bench`` has the benchmarks ``graceful-restart`` and ``switchover``, and the option
    ``--profile``.
  - >-
    ``bin/test`` runs the linters, the unit tests and the runbook's Molecule scenario. ``.ci/run``
    adds the other plays, a switchover, and ``ansible-test sanity``.
  - >-
    deploy, switchover, scale_slices - the plan names the routes and subscriptions that go or come.
    For a change in place, it also names the topics that lose messages.
  - >-
    deploy, status, capacity - estimate the heap that the history of metrics needs on the April
    builds, and name an ``aether_heap`` that fits. ``aether_capacity_info`` returns the estimate as
    ``history``.
  - >-
    switchover - the output follows the steps of the plan, and names the side with the traffic. A
    failure also names the exceptions in the nodes' journals, and the command to cancel.
  - >-
    On 1.0.0-rc4, saved states keep the pauses of scheduled tasks, and ``switchover`` pauses the
    tasks of the side in standby. Its plan names what does not move: undelivered messages of durable
    topics, idempotency records, and keys that were made through the API.
  - On 1.0.0-rc4, ``status`` names stream consumers and scheduled tasks that an active slice lacks.
  - >-
    Keepers need only the host's Python, 3.9 or newer, also with TLS. ``aether_keeper_packages`` has
    no effect any more.
  - The collection's modules need httpx on a host only with ``use_proxy``, and never cryptography.
  - >-
    monitoring - the exporter needs no httpx, and takes an older cryptography. So the packages of
    Debian 12 and Ubuntu 24.04 are enough.
  - >-
    A play announces its wait for a package, and ends it after ``aether_package_timeout``. A refresh
    or download of updates ends after an hour.
  - >-
    preflight - warns if the keepers' port is blocked or taken, and prints the ``firewall-cmd`` line
    for blocked ports.
  - >-
    aether_deploy, aether_blueprint, aether_state - in check mode, ``actions`` also lists the write
    before a deletion.
  - scale_slices - when a stale entry keeps an instance from starting, the error names its member.
  - status - the table of members names the slices. A finding that no play fixes says so.
  - >-
    ``requirements.txt`` has no upper bounds. The plays still refuse httpx 1 on the controller.

security_fixes:
  - >-
    A password in ``aether_java_options`` was in the unit, which everybody may read, in ``ps``, and
    in the output and the log with ``-vvv``. Such options are now in ``secrets.options``, which only
    the node reads. If you have one, run ``rolling_restart``, and change the password.
  - >-
    Plays no longer show ``aether_api_keys``, or ``aether_java_options`` with a secret, if they are
    written as one text.
  - >-
    The command of ``aether_state_copy`` is no longer in a file that everybody may read, in the log,
    or in the journal of the keeper.
  - With ansible-core 2.22, lines of a node's journal in results and messages could show its secrets.
  - >-
    Secrets are also removed from errors of libraries that quote them with escapes, and from
    unexpected errors of modules that run on a host.
  - An ``aether.toml`` with a secret under a name such as ``pass`` is no longer logged or shown as a diff.

bugfixes:
  - Drains and lower instance counts keep a slice's subscription on the April builds.
  - >-
    Two clusters on one host no longer share their slice JARs. The second one's ``repository`` was a
    link into the data folder of the first, so ``uninstall``, ``aether_purge``, a ``switchover`` back
    and ``deploy`` could delete its JARs. Plays replace that link by a copy. If the link leads
    nowhere, ``deploy`` replaces it by a folder instead of failing with "File exists".
  - >-
    A repository that you have given to two nodes, by a link or by ``-Dmaven.repo.local``, stays
    when one of them is removed. ``deploy`` deletes no old JARs from it.
  - >-
    With ``aether_purge`` in the inventory, a member that a play stopped for a repair lost its
    configuration and its JARs. Now only a node that leaves is purged.
  - >-
    A node of the April builds that is out of heap exits, and systemd starts it again. It used to
    hang. A running node gets the new unit when a play next restarts it.
  - >-
    A node that is out of sync gets the short sync interval only from its third start on.
    ``status`` warns of that only while most hosts have not saved the state.
  - >-
    An extra instance that protects routes no longer blocks a drain, makes ``make_room`` fail, or
    becomes a wanted instance.
  - On a busy controller, a task could fail with ``thread already started``.
  - Modules no longer pass ``warnings`` to ``exit_json``, which ansible-core 2.23 removes.
  - aether_routes - the next play restores a minimum that an interrupted repair has lowered.
  - deploy - when a failed version is not rolled back, the message gives only the reason that applies.
  - >-
    full_restart - a member is no longer taken for one of another cluster when all others have new
    addresses.
  - monitoring - a file that was edited on the host is copied before it is replaced, and the play says so.
  - monitoring - an exporter for ``aether_instance=green`` could ask the keepers of the blue instance.
  - >-
    restore_state - scaling down a slice that the cluster has added as a dependency keeps routes and
    subscriptions.
  - >-
    scale_slices - a blueprint that the product removes during a scale-down is applied again. The
    play used to wait, and fail.
  - >-
    site, status - a node that hangs is no longer blamed on the firewall, and a closed port no longer
    leads to the advice ``site``.
  - >-
    status - no longer advises commands that are refused or change nothing, such as ``recover`` for
    an even number of members, ``deploy`` in standby, or ``site`` on a stopped side. On 1.0.0-rc4,
    its commands have the names of the members, and the database to migrate again.
  - >-
    status - a member that answers with errors needs attention. For a member without a leader it
    advises ``site``, which restarts only that one.
  - >-
    status - says whose TLS certificates are valid. It showed the days of the plays' own certificate
    above members whose certificates had expired.
  - >-
    switchover - a target with ``[backup]`` kept the applications and overrides of its previous run.
    They are now removed, and the copy is compared with the source. Two clusters that share a
    ``[backup]`` repository are refused.
  - switchover - the support bundle is of the side that failed, with the journal of its keepers.
  - uninstall - the exporter stays while the other side of its pair needs it.

known_issues:
  - >-
    On the April builds, a single message can still be lost whenever a subscriber unloads. If Aether
    unloads one by itself, also shortly after a play, the messages of a second or more are lost.
    Deploying a subscriber in place loses messages until the new version runs; ``switchover`` avoids
    that.
