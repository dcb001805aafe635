---
minor_changes:
  - status - names a lock whose run has died, with the command that breaks it.
  - aether_host_info - new option ``lock_path`` and result ``stale_lock``.
bugfixes:
  - Keepers resume their repairs at most 90 seconds after a playbook was killed, not after up to an hour.
    They stand back for as long as a run lives, also after its lock has expired. Run the playbook ``keeper`` to get this.
  - The playbook ``keeper``, and those that change members, restart a keeper that hangs.
  - With an ``aether_stop_timeout`` above 70 seconds, a keeper's restart could leave its node stopped.
