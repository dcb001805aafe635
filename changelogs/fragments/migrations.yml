---
breaking_changes:
  - >-
    migrations, aether_application - a baseline is refused until you state that the table
    ``aether_schema_history`` has a row for each applied migration. Check the table, and add
    ``-e aether_deploy_allow=baseline``, or ``allow: [baseline]`` in the module. On 1.0.0-rc4 a baseline is
    always refused, because it cannot repair a migration there.
  - >-
    deploy - **if you have ever used** ``aether_migration_baseline``, **check your database before the next
    deployment.** The earlier advice, to apply a hanging migration by hand and then set a baseline, makes Aether run
    it a second time. Look for the migration in the table ``aether_schema_history``. If its row is missing, add it,
    as "Add a row to the history" in ``docs/site/deploy-an-application.md`` shows. If the row is from a later
    deployment, the migration has run twice, so check the data that it changes. While the cluster still shows such
    a baseline, ``deploy`` refuses migrations without ``-e aether_deploy_allow=baseline``.
bugfixes:
  - >-
    deploy, migrations - the advice for a hanging migration is to cancel its statement and to retry, which runs it once.
  - >-
    deploy - refuses a migration whose name Aether would refuse or ignore, and two files with one number. They
    were skipped, and the new version was deployed.
  - >-
    deploy - runs a new migration whose number is below the database's version, and fails if an applied one has
    changed. An unchanged repeatable migration is no change any more. The first deployment of a JAR after this
    update lists all its migrations; Aether skips those that have run.
  - >-
    status, site, verify - name a deployment that was interrupted, and ``verify`` fails with ``unfinished_deploy``.
  - >-
    undeploy - also removes the copy of the previous version that an interrupted deployment has left.
