bugfixes:
  - >-
    replace_node - a member of three is replaced under its old id at a new address also with ``aether_graceful``, hooks, ``aether_drain`` or ``aether_pause``.
    One other member restarts directly after the new node's start, without a drain, and the plan says so. Its load balancer and before-hook come earlier,
    and those of the new node come last, in steps with the new actions ``prepare`` and ``finish``.
  - >-
    replace_node - with five or more members, the others learn the new address before the new node starts, so that they no longer cut it off.
  - >-
    replace_node - raises the counts to ``aether_slice_instances`` at its end, because the autoscaler can lower them while a member is away.
  - >-
    replace_node - with drains, it refuses before the first step to combine a new address with further new hosts. The members would cut the new node off.
