---
minor_changes:
  - A relative file that is not in the working directory is also found beside the playbook or role, and in its ``files``.
  - In your own play, each role checks its variables before it changes a host, and follows ``aether_instance``.
    It refuses a parameter of one role that the plan or the node would miss.
bugfixes:
  - Variables of plays, ``vars_files``, imports and roles count in plans, peer lists, endpoints and checks.
    An imported ``site`` with ``aether_jar`` in its ``vars`` started no node, and ``upgrade`` found nothing to change.
  - Each imported playbook checks its variables, not only the first one of a run.
  - A variable whose value is ``omit`` counts as not set.
  - Peer lists use ``ansible_ssh_host`` where ``ansible_host`` is not set.
  - support_bundle callback - where a play sets secrets or addresses that a second command would lack, it says how to gather the bundle instead.
  - aether_install - installing Java keeps the host's default ``java``.
  - aether_install - without a JAR, it refuses before it changes the host.
  - aether_preflight - with ``serial``, the hosts of later batches do not count as unreachable.
