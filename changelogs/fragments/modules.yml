minor_changes:
  - With ``-vvv``, each task shows its requests with member, method, path, status and duration.
  - aether_node, aether_drain, aether_blueprint - Ansible validates required and dependent options. The code is still ``bad_input``.
bugfixes:
  - A slice that needs more than 20 s to start no longer counts as active before it is.
  - On 1.0.0-rc4, ``/ready`` fails on a member without quorum, members with a silent leader no longer count as hanging, and the
    first ``site`` starts all nodes at once.
  - "``replace_node`` stops the member on ``aether_old_host`` only when the new host is installed, with hooks and a drain."
