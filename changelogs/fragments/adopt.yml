---
minor_changes:
  - The play ``adopt`` takes over a cluster that was installed by hand, one member at a time, with its release, its
    configuration and the JARs of its slices. With ``--check`` it prints the variables for the inventory.
