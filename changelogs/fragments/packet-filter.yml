breaking_changes:
  - >-
    Each host gets a packet filter that closes the management port and the ports between the nodes to strangers. The next
    ``site``, or any other change of members, adds it without restarting a node, and installs ``nftables`` where that is
    missing. Dashboards and scripts on other machines, and controllers without ssh, then lose the management port. Before you
    upgrade a cluster, run ``site --check``, which names the addresses that it sees there, and list those that you need in
    ``aether_management_from``. To keep the previous behaviour, set ``aether_firewall: false``.
security_fixes:
  - With the default settings, a machine outside of the inventory can no longer change a cluster or send packets to its nodes.
minor_changes:
  - status - reports a packet filter that is missing, or that differs from the inventory.
  - preflight - the ``firewall-cmd`` line opens a blocked port only to the hosts that need it, instead of to the whole zone.
  - preflight - names a host whose packets arrive from an address that it does not have.
