breaking_changes:
  - The keepers answer ``/`` and ``/balancers`` with 403 unless the packet filter admits the caller to
    the management port. Load balancers must check ``/ready``. Add the hosts of your own scripts to
    ``aether_management_from``.
security_fixes:
  - Strangers no longer read the members' addresses on the keepers' port, unless ``aether_firewall`` is false.
  - Each host repairs a packet filter that was changed or removed with ``nft`` within a minute, and
    ``status`` and ``site`` compare the whole table. The filter also closes the management port for UDP.
    After the upgrade of the collection, ``status`` reports the previous filter as changed. Run ``site``,
    which restarts no node for that.
minor_changes:
  - The playbook ``status`` lists the new hosts that the packet filters admit for ten minutes.
bugfixes:
  - On 1.0.0-rc4, the plan refuses to start a member that is down if another process has one of its ports,
    or if its heap no longer fits the host. Before, only the failed start showed that.
