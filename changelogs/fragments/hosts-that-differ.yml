---
bugfixes:
  - >-
    Another ``aether_management_port`` no longer makes ``status`` report a lost majority. It shows as
    drift, and ``rolling_restart`` or ``full_restart`` applies it. Until a member has restarted, these
    playbooks and the keepers ask it on the port that its host shows.
  - >-
    ``status`` prints the ``full_restart`` that applies a changed ``aether_tls``, and names a keeper
    that has another port or does not start at boot.
  - >-
    A masked service of a node or a keeper is no longer replaced by a new unit without a word.
    ``status`` names it, and playbooks refuse with the code ``masked``.
  - >-
    If hosts that were lost before a recovery come back, ``status`` and the refusals name their
    outdated nodes and the command that stops them (``outdated_node``). They used to suspect healthy
    members, and to advise a full restart.
  - >-
    During an unfinished full restart, ``status`` says what to do about a dead host, and names a
    drop-in that would make the printed command refuse.
minor_changes:
  - aether_host_info - the results ``masked`` and ``keeper_disabled`` are new.
