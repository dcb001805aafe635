---
release_summary: |
  **With 0.9.0, aether_node restarted all members at once in a play without serial**, for example as a
  handler. That can lose the cluster's state. Members now take turns.

  **The request rate and the latency of 0.9.0 were wrong**: they were a sum and a mean since the node's
  start. Run ``capacity`` again if you have sized a cluster by them, and ``monitoring`` for the corrected alerts.

  New members add capacity if you set ``aether_slice_instances``. ``docs/site/upgrade-the-collection.md``
  has the steps. Support of Aether 1.0.0-rc4 is a preview that has run only on simulated nodes.
known_issues:
  - From three to five members, a slice lacks one instance while the leader restarts. A busy application fails requests then.
  - On the April builds, each unload can lose messages, and more instances mean more unloads in a removal.
    ``docs/real.md`` has the figures. Use ``switchover`` if you cannot afford that.
