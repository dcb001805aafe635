minor_changes:
  - "``bin/quickstart`` sends requests through HAProxy while the cluster grows, and counts those that fail. It uses TLS only with ``--tls``."
  - Progress lines are shorter and repeat less. ``restore_state`` lists what it has restored by kind, and a wide table of slices names the members.
  - The manual shows its examples and all variables without a build.
bugfixes:
  - "``bin/quickstart`` and ``bin/test`` work with the system's Python from 3.11 on. Without root, ``bin/test`` runs what needs none."
