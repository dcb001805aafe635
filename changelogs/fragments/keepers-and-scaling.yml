---
minor_changes:
  - status - names a lock whose run has died, with the command that breaks it.
  - aether_host_info - new option ``lock_path`` and result ``stale_lock``.
bugfixes:
  - Keepers resume their repairs at most 90 seconds after a playbook was killed, not after up to an hour.
    They stand back for as long as a run lives, also after its lock has expired. Run the playbook ``keeper`` to get this.
  - The playbook ``keeper``, and those that change members, restart a keeper that hangs.
  - With an ``aether_stop_timeout`` above 70 seconds, a keeper's restart could leave its node stopped.
  - scale_slices, aether_blueprint, aether_drain - a minimum that the autoscaler has raised no longer refuses a lower count or ``make_room``.
    Lowering it needs an ADMIN key.
  - scale_slices, undeploy, aether_blueprint - find a version that ``deploy`` has released under a new blueprint id.
    Scaling was refused with ``owned``, and a deletion did nothing.
  - aether_drain - a refusal with ``routes_at_risk`` names the playbook after which the drain is safe.
  - If a stale ``UNLOADING`` or ``UNLOAD`` entry keeps an instance from starting, ``status`` says so,
    and ``site`` and the other playbooks that change members restart one member.
  - An event log of more than 2 MiB could hide a lost subscription.
  - An upload is not sent to another member after its receiver has stopped answering, as with a full heap.
