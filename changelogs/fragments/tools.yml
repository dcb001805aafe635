bugfixes:
  - "``bin/quickstart`` and ``bin/test`` work with the system's Python from 3.11 on. Without root, ``bin/test`` runs what needs none."
