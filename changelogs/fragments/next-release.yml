---
bugfixes:
  - The mask ``<redacted>``, which the release after Aether 1.0.0-rc4 shows for a secret override, is
    never saved or restored as a value. If a saved state has it, give the value in
    ``aether_overrides``.
minor_changes:
  - The collection follows the source of the release after Aether 1.0.0-rc4 in its events, its answer
    to a wrong API key, its validation of blueprints, and its exit codes 70 and 75.
  - The line ``version`` of a blueprint is no longer sent. The Maven plugin of Aether 1.0.0-rc4 writes
    it, no node reads it, and the next release refuses it.
  - An ``upgrade`` from Aether 1.0.0-rc4 to a later version is refused while ``[backup]`` is enabled,
    because the next release cannot read that backup.
  - Before any node stops, ``upgrade`` asks the new JAR whether it accepts the blueprints and the
    streams that the slices declare. ``aether_scratch_node=false`` skips this, too.
