---
minor_changes:
  - >-
    preflight - warns if the environment variable ``AETHER_API_KEY`` differs from ``aether_api_key``.
    As before, the playbooks send the key of the environment.
  - On Galaxy, the links and the picture of README now work.
bugfixes:
  - >-
    ``rolling_restart``, ``rolling_reboot``, ``add_node``, ``remove_node``, ``replace_node``, ``adopt``,
    and ``site`` for an existing cluster, continue with a warning if the controller lacks the file in
    ``aether_jar``, cannot download it, or finds another checksum. They start nodes with the build of
    the members, and new hosts get it from a member. Playbooks that need the JAR refuse once.
  - >-
    A JAR of the node without ``Main-Class``, such as the one that is published for Maven, is refused
    before it is installed. The message names ``aether-node.jar``.
  - A dry run with ``--diff`` names the program ``booting.py`` in one line, instead of showing its text.
  - The task for a keeper that needs no change reports ``ok`` instead of ``skipped``.
  - >-
    The question about a blocked network comes only when a node has failed to connect, and no longer
    before an ordinary second start.
  - The last lines of a removal no longer say that ``aether_slice_instances`` changes no count.
  - The table of ``status`` names all slices of a member if they fit into six lines.
  - A refused API key always advises ``aether_api_key`` in a playbook, also in progress lines.
