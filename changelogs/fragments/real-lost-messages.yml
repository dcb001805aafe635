trivial:
  - >-
    ``bin/test real`` counts lost messages with ``--topics``, and runs with API keys with
    ``--api-keys``. ``docs/real.md`` has a column for them.
