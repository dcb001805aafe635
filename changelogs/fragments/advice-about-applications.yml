---
bugfixes:
  - >-
    ``deploy`` and ``scale_slices`` no longer advise ``add_node`` when a member is only down, drained or
    missing from the inventory. They name that member.
  - >-
    A refusal of ``deploy`` or ``save_state`` with several reasons offers one value for
    ``aether_deploy_allow`` or ``aether_state_allow``. Each reason had its own, and only the last one counted.
  - >-
    Messages about a failed or hanging migration give the command that repairs it. Those about routes
    for signed-in users name all settings that ``aether_app_access: jwt`` needs.
  - >-
    Refusals of ``switchover`` give ``aether_group`` with the playbooks ``uninstall``, ``adopt`` and
    ``scale_slices``, which would otherwise run on the default group. The command that stops a kept
    cluster also works with ``aether_keep_source`` in the inventory.
