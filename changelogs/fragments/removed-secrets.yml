---
security_fixes:
  - >-
    remove_node, replace_node, full_restart - a host that leaves the cluster loses the API keys, the cluster
    secret and the passwords that the collection has written there. Its node is then blocked from starting
    until a playbook adds it again. Hosts that you have removed earlier still have these secrets: delete
    ``/etc/aether`` and ``/etc/aether-keeper`` there, or rotate the secrets.
