---
minor_changes:
  - >-
    ``bin/quickstart`` and ``bin/test`` work in a container and without root. There, or with
    ``--local``, the quickstart grows a cluster of local processes with the modules, because the
    playbook ``add_node`` needs systemd.
  - README's installation no longer holds back ``cryptography``.
bugfixes:
  - >-
    ``bin/test`` no longer retries a test that has seen a lost majority, lost messages or lost data.
