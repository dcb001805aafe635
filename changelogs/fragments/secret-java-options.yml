security_fixes:
  - >-
    A password in ``aether_java_options`` was in the unit, which everybody may read, in ``ps``, and
    in the output and the log with ``-vvv``. Such options are now in ``secrets.options``, which only
    the node reads. Run ``rolling_restart`` to move them, and change the password. Clusters without
    such an option need no restart.
  - Plays no longer show ``aether_java_options`` with a secret, or ``aether_api_keys``, if they are
    written as one text.
  - The command of ``aether_state_copy`` is no longer in a file that everybody may read, in the log, or
    in the journal of the keeper.
  - With ansible-core 2.22, the lines of a node's journal in results and messages could have its secrets.
  - Secrets are also removed where an error of a library quotes them with escapes, and from
    unexpected errors of modules that run on a host.
  - An ``aether.toml`` with a secret under a name such as ``pass`` is no longer logged or shown as a diff.
bugfixes:
  - Modules no longer pass ``warnings`` to ``exit_json``, which ansible-core 2.23 removes.
  - On a busy controller, a task could fail with ``thread already started``.
