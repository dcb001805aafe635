---
major_changes:
  - A member that answers wrongly fails its health check, and its launcher restarts it. That covers a leftover, stuck or
    damaged copy, a log that has stopped on a full disk, a frozen member, and a JVM that hangs.
  - A new node gets the logs of old partitions from their owners, so a restart no longer costs a copy.
minor_changes:
  - The playbooks ``status`` and ``capacity`` say how long the heaps last at the present rate of writes.
  - aether_capacity_info - the new option ``keeper_port`` adds that forecast.
  - aether_monitoring - the new metrics ``aether_member_fault``, ``aether_member_cures``, ``aether_heap_left_seconds`` and
    ``aether_dht_left_seconds``, and the new alerts ``AetherMemberFaulty`` and ``AetherRestartDue``.
  - The command ``systemctl restart aether`` waits until the cluster can spare the member, and returns when it has its seat
    and its copies.
bugfixes:
  - The boot of a host ends although its launcher waits.
  - The playbook ``deploy`` ends when the partitions of entities, streams and topics are served.
  - A long download of a copy no longer counts as damage, and a node that ends soon after its start waits before the next one.
  - No member stops with the only copy of an empty partition, and ``remove_node`` refuses to go below a replication factor.
  - A restarted member keeps the names of its content stores.
