minor_changes:
  - aether_node - the option ``check_headers``, and with it ``aether_check_headers``, count for the trial of an upgrade.
bugfixes:
  - A task ends with its run, also after SIGKILL and on the host of ``aether_via``. It first starts a member that it has stopped. SIGHUP and
    SIGQUIT return the lock.
  - A release and the trial of an upgrade fail without a good answer to ``aether_check_path``. Values of ``aether_check_headers`` may be numbers.
  - An upgrade that was interrupted in its trial repeats it before the next member stops.
  - The note of a drain does not keep ``site`` from starting a cluster, and a good restart leaves none.
  - A restart that ``aether_window`` has ended goes on for a week at most. Later restarts leave no member out.
  - aether_info - ``settled`` is false if no member shows the slices.
  - The check of a database uses ``host``, ``port`` and ``database`` if they stand beside ``async_url``, as the nodes do. It knows reserved
    connections, and the limits of a user and a database. An IPv6 address in the URL needs ``host``.
