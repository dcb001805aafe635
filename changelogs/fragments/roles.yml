major_changes:
  - >-
    aether_roll - with ``aether_install`` and ``aether_tls`` in your own play with ``serial: 1``, the role forms a cluster and
    rolls in a changed setting, JAR or certificate. The playbooks use it for each member, too.
minor_changes:
  - aether_plan - ``aether_change=apply`` chooses the change by itself. The role publishes its order as the group ``aether_nodes_planned``.
  - aether_service - the role writes a node's files for its next start.
  - aether_plan_info - new options ``differing`` and ``order``.
bugfixes:
  - The roles ``aether_plan`` and ``aether_step`` in one serial play no longer report healthy hosts as unreachable.
  - Your own variables ``host_plan``, ``run_end`` and ``member_step`` no longer break the playbooks.
  - A node of 1.0.0-rc4 has 120 s to get its seat in playbooks, too, unless you set ``aether_ready_timeout``.
  - The playbooks respect ``ansible_pipelining=false`` in the inventory. Secrets then pass through Ansible's temporary files.
security_fixes:
  - A full restart sends the secrets of the nodes with pipelining, too.
