---
minor_changes:
  - The playbooks and the roles ``aether_install`` and ``aether_service`` install ``git`` on a host that lacks it,
    before its node starts or restarts.
breaking_changes:
  - A node with a keeper needs ``git``. If you have set ``aether_java_install`` to false, install ``git`` on the
    hosts yourself. Otherwise the playbooks refuse with ``no_git`` before they stop a node.
