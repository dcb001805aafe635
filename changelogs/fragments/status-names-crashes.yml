---
minor_changes:
  - status - names a member that systemd has restarted twice or more in the last 30 minutes, with the command that shows its log.
  - aether_host_info - the new result ``crashes`` counts the node's recent crashes.
