---
minor_changes:
  - capacity, aether_capacity_info - show calls a second and mean latency for each slice, and the host's CPU beside the node's.
  - capacity, aether_capacity_info - advise more instances on free members before more nodes, and print the commands.
    The action is then ``scale_out`` with an unchanged number of nodes.
bugfixes:
  - capacity, aether_capacity_info, aether_info, aether_plan_info - compute requests, latency and the node's own CPU from counters.
    They were Aether's sums and means since its start, and the load of the whole host. Without calls, the latency is null.
  - capacity - look for rising latency in the whole window, and ignore less than 20 ms.
  - capacity - do not count new garbage as used heap, and do not add heaps up before scaling in.
  - capacity - no longer warn that a callback has failed.
  - aether_host_info, aether_preflight_info - cores and memory respect the limits of cgroups.
  - The refusal ``overload`` measures a second time, and no longer expects the load of other processes to move between hosts.
  - A canary that has run no slice says so in a warning.
