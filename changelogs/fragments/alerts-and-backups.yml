---
minor_changes:
  - On Aether 1.0.0-rc4, ``status`` and the alert ``AetherCriticalWarning`` show the open critical
    warnings of Aether's event log. The exporter has them as ``aether_operator_warning``.
  - The alert ``AetherPartitionNotServed`` reports a partition whose reads and writes fail.
  - On Aether 1.0.0-rc4, ``status`` names the secret overrides that a restore has left out, until
    they are set.
breaking_changes:
  - On Aether 1.0.0-rc4, ``save_state`` fails if the backup lacks a JAR, or if the cluster has no
    application. To accept that, add ``artifact`` or ``nothing`` to ``aether_state_allow``.
  - For the mean latency, divide ``aether_slice_call_seconds_total`` by the new
    ``aether_slice_timed_calls_total``. Aether 1.0.0-rc4 does not time all calls.
bugfixes:
  - On Aether 1.0.0-rc4, ``capacity`` and the exporter count requests to routes with a parameter in
    their path.
  - On Aether 1.0.0-rc4, the exporter follows added and moved members under their names, and counts
    the restarts of a node that ends before it answers. A slow planned reboot raises no alert.
  - The alert ``AetherMoreSlicesThanNodes`` no longer begins because a member is down or drained.
  - A section ``backup`` in ``aether_config`` is refused before any stop if a host lacks ``git``, or
    if the node could not write its path.
  - The playbook ``support_bundle`` waits for slow hosts, as long as ``aether_bundle_timeout`` says. An
    automatic bundle no longer ends after a minute, says why it has failed, and does not follow a
    refusal before any change.
