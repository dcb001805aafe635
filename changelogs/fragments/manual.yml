minor_changes:
  - Alerts have the annotation ``runbook_url`` only if ``aether_monitoring_runbook_url`` is set. Its
    default named a page that does not exist.
  - In ``ansible-doc -l``, what is only a part of a role or a play says so first.
  - The variables of deploy, undeploy, scale_slices and migrations begin with ``aether_``, such as
    ``aether_blueprint`` and ``aether_migration_retry``. Their former names work as before.
