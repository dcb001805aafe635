---
minor_changes:
  - The play ``uninstall`` removes a cluster from its hosts. Saved states stay unless ``aether_remove_states`` is set.
  - With ``aether_purge``, drop-ins and files of others stay on the host.
  - The plays refuse parts of a command that would have no effect, or another one than they say, such as ``-c local``,
    ``--step``, ``deploy --limit`` or ``-e check_path=...``.
  - A Java 25 in ``/usr/lib/jvm`` or ``/opt`` is used if ``java`` is too old, and the Python of Ansible if ``/usr/bin/python3`` is.
    ``preflight`` says when a system has no package of Java 25.
bugfixes:
  - Line ends and a byte-order mark are taken off values of one line, also in ``aether_config``. A node with such a value gets
    the corrected one at its next restart. ``aether_jar_sha256`` may be a line of ``sha256sum``.
  - Messages of plays name variables, and messages of your own tasks name options.
  - Facts that the inventory uses are gathered also if a cache has them.
  - A file that a play cannot write, on the controller or on a host, is found before the first change.
