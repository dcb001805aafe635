---
minor_changes:
  - The plan of a change names the steps in which the fewest instances serve, and the CPU that follows.
bugfixes:
  - >-
    ``add_node``, ``replace_node`` and the roles start a new member's keeper in its own step, and with
    ``aether_graceful`` wait until the load balancers that check it use it. Before, instances moved to
    members that got no traffic.
  - >-
    A graceful ``add_node`` restores lowered instance counts as soon as the next drain has room. From three
    to five members, only the leader's restart lacks an instance.
