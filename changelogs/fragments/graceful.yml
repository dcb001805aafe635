minor_changes:
  - With ``aether_graceful``, a member leaves the load balancer and is drained before it stops. Keepers answer ``GET /ready`` for the balancer.
  - The hooks ``aether_before_member`` and ``aether_after_member`` run your own tasks around each member's step.
  - The play ``rolling_reboot`` patches and reboots one host at a time.
  - A plan refuses API keys that would lock out the plays, the keepers or an exporter, and names the two steps of a rotation.
