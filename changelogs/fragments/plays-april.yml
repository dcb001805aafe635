---
removed_features:
  - The playbook ``adopt``.
  - The private certificate authority of the playbook ``authority``. It still writes the files for clients.
bugfixes:
  - >-
    aether_roll - a serial play is refused if a member would stop while a later host still waits for
    the after-hook of an interrupted run. That check had no effect on 1.0.0-rc4.
