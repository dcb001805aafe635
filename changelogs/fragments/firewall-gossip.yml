---
bugfixes:
  - >-
    preflight - where a firewall blocks the cluster port of a running node, the message and its
    ``firewall-cmd`` line also name the gossip port, which cannot be tested.
