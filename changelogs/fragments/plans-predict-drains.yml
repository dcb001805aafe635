minor_changes:
  - The plan of a graceful change names each member that will or may stop without a drain, and each slice with one
    instance, which may run twice for a while. It promised a drain of every member.
  - With ``aether_old_host``, the plan names the stop on that host, and says if it may lack a drain.
  - The plan's lowest number of instances counts only those whose members are in the load balancer. So it can be
    lower than before for the same steps, for example with hooks.
