---
bugfixes:
  - >-
    ``replace_node`` with ``aether_old_host`` no longer takes the counts that the old member's drain
    has lowered for the work of Aether's autoscaler. It raised them, and had to lower them again.
