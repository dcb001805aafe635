---
minor_changes:
  - >-
    quickstart - it grows three members of 1.0.0-rc4 to five under traffic, with TLS and API keys.
    ``bin/quickstart PATH`` does that with a real JAR.
removed_features:
  - >-
    quickstart - the options ``--api``, ``--release``, ``--tls``, ``--jar``, ``--blueprint`` and
    ``--path``.
