minor_changes:
  - On 1.0.0-rc4, Aether's autoscaler no longer changes a count that ``aether_slice_instances`` gives.
    To keep autoscaling for such a slice, write ``scaleUpThreshold`` or ``scaleDownThreshold`` into
    its blueprint.
  - On 1.0.0-rc4, ``remove_node`` lowers each instance count with one request, and waits for no instance.
bugfixes:
  - On 1.0.0-rc4, a count that the autoscaler has changed no longer ends a run with ``late_change``,
    ``newer_state``, ``other_state``, ``differs`` or ``overruled`` during a change of members, a save
    or a restore.
  - A read that Aether answers with "not yet", such as that of the alerts of a cluster that has just
    formed, is repeated for up to 20 seconds. ``rehearse`` failed there.
