minor_changes:
  - >-
    monitoring - one exporter watches both sides of a blue-green pair, and the metrics and alerts
    follow the traffic under the same label ``cluster``. A side in standby has no metrics of its
    members any more. Run ``monitoring`` once. New are ``aether_monitoring_groups``, the metrics
    ``aether_side_*`` and the alert ``AetherTrafficNotWatched``.
  - switchover - the output follows the steps of the plan, and names the side with the traffic.
  - >-
    switchover - a failure names the step, the exceptions in the nodes' journals, the side with the
    traffic, and the command to cancel.
  - The table of members names the slices, also if their names are long.
bugfixes:
  - monitoring - a file that was edited on the host is copied before it is replaced, and the play says so.
  - monitoring - an exporter for ``aether_instance=green`` could ask the keepers of the blue instance.
  - switchover - the support bundle is of the side that failed, with the journal of its keepers.
  - uninstall - the exporter stays while the other side of its pair needs it.
