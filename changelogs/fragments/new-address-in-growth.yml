bugfixes:
  - >-
    replace_node - it refuses drains that would cut off a member at a new address also if the growth
    of the cluster has begun already, and says how to finish both changes.
