---
breaking_changes:
  - >-
    Version 0.15.0 was the last one for the April builds of Aether, which are 1.0.0-alpha and the tag
    ``v1.0.0-rc1-candidate``. Stay on 0.15.0, or run ``save_state`` with it, form a cluster of 1.0.0-rc4,
    run ``restore_state`` for the settings, and deploy rebuilt slices. Take the removed variables and
    options out of your inventory and your playbooks.
minor_changes:
  - The default of ``aether_ready_timeout`` is 120 seconds everywhere, as it was for the step of a member.
removed_features:
  - >-
    The API of the runbook, whose paths exist in no release: the values ``v1`` and ``runbook`` of the option
    ``api``. The manual has a page with the playbook and Aether's real request for each step of the runbook.
  - The option ``retired`` of all modules, and the environment variable ``AETHER_RETIRED``.
