breaking_changes:
  - Inputs have limits, which the page Limits of the manual lists. A blueprint may have 128 KiB, the migrations in its JAR 64 MiB,
    and the configuration overrides of a cluster 512 KiB. Move long texts from blueprints and overrides to files on the hosts,
    and load larger seed data outside of a migration.
bugfixes:
  - A large blueprint, or too many or too large settings, no longer block all later deployments and saves. They are refused before the
    first write.
  - deploy - a blueprint or a JAR that cannot be used is refused before any host is locked, unless ``aether_release_file`` is set.
  - A blueprint in a JAR is no longer cut at 1 MiB.
  - The collection no longer changes text inside the strings and comments of a blueprint when it writes a version, an id or a count.
  - JARs are no longer read into memory, so a controller with 1 GB replaces a slice of 500 MB.
  - The time to find JARs grows in proportion to their number. A JAR with an unusual name is also found among more than 500 others.
  - A damaged JAR of a slice, a library, a blueprint or the node is refused with its name and its fault. An unrelated one beside the
    blueprint is skipped, and a damaged JAR of the running version no longer blocks its replacement.
