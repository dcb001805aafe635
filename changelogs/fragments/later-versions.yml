---
bugfixes:
  - Aether 2.0 and later is refused by its name. It was operated like 1.0.0-rc4.
  - An ansible-core in which the running play cannot be found is refused. Variables of included roles were missed in silence.
  - Modules ask ``systemctl`` which start of a node runs, and no longer read systemd's private files.
  - A module names an unusable variable, such as ``aether_keeper_dir``, and no longer calls it an unexpected error.
