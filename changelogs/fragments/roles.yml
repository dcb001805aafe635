bugfixes:
  - Your own variables ``host_plan``, ``run_end`` and ``member_step`` no longer break the playbooks.
  - A node of 1.0.0-rc4 has 120 s to get its seat in playbooks, too, unless you set ``aether_ready_timeout``.
