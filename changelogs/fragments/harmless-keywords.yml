bugfixes:
  - >-
    ``aether_drain`` works with ``poll: 0`` again. Where a play could start several drains, the task
    returns only when its job has ended, so that no two overlap.
  - >-
    The role ``aether_preflight`` works with the strategies ``free`` and ``host_pinned`` again.
  - >-
    With ``--check``, the roles only warn of ``--step``, ``order: shuffle``, ``delegate_to`` and
    ``connection: local``, because a dry run stops no member.
  - >-
    The role ``aether_install`` follows ``ignore_unreachable`` and ``ignore_errors`` again, except for a
    refused JAR or variable. ``aether_tls`` follows ``ignore_unreachable``.
  - >-
    A serial play verifies the cluster and releases the lock also if a condition with ``default()``
    or ``is defined`` on facts skips its last host.
  - >-
    ``adopt`` derives the heap of a node without ``-Xmx`` from the memory limit of its process.
  - >-
    Below a memory limit, all cached files count as available. ``switchover`` found too little memory in
    a container with a warm page cache.
  - >-
    ``aether_slice_instances`` accepts ``3.0``, which Jinja's ``round`` and ``/`` give. For a name with
    capital letters, the refusal gives the right spelling.
