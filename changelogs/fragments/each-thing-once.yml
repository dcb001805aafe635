---
minor_changes:
  - aether_install, aether_tls, aether_roll - a play that changes nothing runs about half as many tasks. Where the roles follow
    each other in ``roles``, they verify the JAR once, and share the inspection of the host.
  - The playbooks that change members need less time for each task and each step.
