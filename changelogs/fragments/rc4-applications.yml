---
bugfixes:
  - On Aether 1.0.0-rc4, an empty cluster no longer counts as one with state because of Aether's own
    threshold ``entity.checkpoint.lag.max``, and neither a restore nor a switchover removes that threshold.
  - On Aether 1.0.0-rc4, the failed migration of an application that is not deployed no longer
    keeps members from restarting.
  - On Aether 1.0.0-rc4, ``migrations`` and ``deploy`` show why a migration has failed.
  - On Aether 1.0.0-rc4, ``scale_slices`` refuses fewer than three instances before it sends
    anything, also in a dry run.
