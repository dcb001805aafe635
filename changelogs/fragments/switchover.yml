---
major_changes:
  - The play ``switchover`` moves the traffic to a second cluster, which may differ in size, Aether version, configuration and application
    version. It can pause before the switch, and roll back.
minor_changes:
  - aether_state - the option ``max_instances`` limits the scaled counts that a restore sets, for a smaller cluster.
  - "``aether_instance: green`` sets all ports, services and folders of a second cluster on the same hosts."
  - "``status``, ``site``, ``deploy`` and the exporter know when a switchover has left a cluster in standby or stopped."
