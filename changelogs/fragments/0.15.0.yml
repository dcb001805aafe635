---
release_summary: |
  With hosts and ``aether_jar`` alone, a cluster is now closed to strangers, and each member is drained before it stops.
  Earlier versions could do four kinds of harm that an update does not undo. Check these first:

  - **Baselined migrations.** If you have ever used ``aether_migration_baseline``, Aether may run that migration again.
    Before the next deployment, check that it has a row in the table ``aether_schema_history``.
  - **Routes under public access.** On the April builds, ``aether_app_access: public`` opens the routes with ``role:admin``
    or ``role:service`` to everybody. Run ``status``, which names them, and check whether strangers have used them.
  - **Tokens in logs.** A token in the query of ``aether_check_path`` was written to logs, reports, release files and
    support bundles. Replace that token.
  - **Backups inside the collection.** A path that begins with ``playbook_dir`` led into the installed collection, which an
    update deletes. Move saved states, reports and a private CA out of it before you update.

  The sections below have the details, and the upgrade step for each changed default.
