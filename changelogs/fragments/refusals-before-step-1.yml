---
bugfixes:
  - >-
    The plan refuses what a later step would have refused after other members were changed. That is
    a drain of ``aether_drain=always`` that would find no room or meet the only instance of a slice,
    the stop of the only member that a load balancer checks, and a malformed ``aether_check_path``
    or ``aether_check_headers``.
