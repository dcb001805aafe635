breaking_changes:
  - >-
    ``aether_graceful`` is ``true`` by default, so each member leaves the load balancer and is drained before it stops.
    A change of members fails far fewer requests, and takes two to three times as long. Allow for that in maintenance windows
    and in the timeouts of jobs, and take the variable out of your inventory. To keep the previous behaviour, set
    ``aether_graceful: false``. No node restarts because of this.
  - >-
    The default of ``aether_drain`` is ``auto``, which follows ``aether_graceful``. ``never`` now also switches
    ``aether_graceful`` off. If your inventory has ``aether_drain: never`` and you want drains, remove that line.
  - >-
    A caller of ``/ready`` stops a playbook only if it identifies itself as a load balancer. Playbooks still wait for any other
    caller that asks at least every 35 seconds, but only warn about it. With HAProxy, set ``http-check send-state``.
  - >-
    A graceful ``remove_node`` that cannot make room for its drains continues, and its plan says that members may stop without
    a drain. It failed with ``routes_at_risk``. To avoid such stops, read the plan of a dry run, and lower the counts with
    ``scale_slices`` first.
  - >-
    A dry run is refused where the real run would be refused for ``aether_window``. To see the plan outside of the window,
    add ``-e aether_window=''``.
minor_changes:
  - The plan names each slice with one instance that is down while its member stops.
  - The plan of an upgrade says what the canary's trial checks.
  - A cluster in which no slice runs spends no time on drains or load balancers.
  - replace_node - a new address beside a growth is planned without drains, instead of being refused with ``aether_graceful``.
bugfixes:
  - A member no longer leaves HAProxy while all other servers there are drained or have the weight 0.
  - A dry run downloads ``aether_jar_url`` into ``aether_download_dir``, and fails as the real run does if the URL or the checksum is wrong.
  - A dry run of ``site`` or ``verify`` fails if a member is down and would stay so.
  - With ``aether_graceful``, ``aether_drain=when_possible`` also drains on the runbook's API, and a member with a full disk can be removed.
  - On ansible-core 2.18, no task warns any more that ``pragmatica.aether.`` is not a valid collection reference.
