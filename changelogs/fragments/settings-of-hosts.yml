---
minor_changes:
  - A plan refuses to give a node a heap that is larger than the memory of its host, a port that
    another process uses, or one that only root may open. It judges only what the start changes, and
    ``aether_preflight_accept`` overrides it. ``status`` reports such a setting, and advises no restart.
  - aether_host_info - the results ``ports_of_others`` and ``unprivileged_port_start`` are new.
  - The manual has an inventory for three nodes on one machine.
bugfixes:
  - A run that moves the management port refuses to give the previous one to the application or the
    keeper, which then got the playbook's requests and its API key. The change takes two runs.
  - "With ``aether_keeper: false``, a masked keeper no longer blocks changes, and the plan no longer
    promises to enable a disabled one."
  - aether_service - a masked service gets plain files again. The module refuses only to write the unit,
    and to start or enable the service. An empty unit file counts as a mask, as it does for systemd.
  - "``preflight`` fails again if the JAR differs from ``aether_jar_sha256`` while members run."
  - "``monitoring`` refuses an ``aether_monitoring_dir`` in which it would remove or replace Python files
    of others, before it installs anything."
  - The refusal of a cluster of one host says that a single node never becomes active, and offers no
    option.
  - A finding about a host's size says where its profile comes from, and offers only a profile that the
    host meets.
  - "``preflight`` no longer advises to take an unreachable member out of the inventory, or to run
    ``remove_node`` for a member that the inventory lacks."
  - After a change of ``aether_service_name``, the refusal no longer advises to stop the service on every
    host.
  - "``uninstall`` names all hosts that are gone in one ``aether_confirm_dead``, and a refusal for the
    lock's majority says what to do if the hosts are gone for good."
  - "``full_restart`` refuses a member whose host is unreachable, instead of failing with an error about
    an undefined variable."
  - The refusal of a host without a suitable Java names a wrong ``aether_java``, and offers a package only
    where one would be installed and used.
  - The printed command that cleans a host names the services of the cluster. It used to remove those with
    the default names, which may belong to another cluster on that host.
  - The table of API roles says that ``aether_node`` needs only a VIEWER key.
