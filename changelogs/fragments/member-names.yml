---
bugfixes:
  - The playbooks ``deploy``, ``undeploy``, ``scale_slices``, ``thresholds`` and ``restore_state`` accept members
    whose names end with a number, such as ``app-1``. They refused them with ``id_changed``.
  - A refusal gives the whole name of such a member if the inventory lacks it, and ``replace_node`` no longer takes
    the old host of ``app-1`` for that of ``app``.
  - The number at the end of a member's name no longer raises the numbers in the ids of processes.
  - A member's name of more than 187 characters is refused before the first change. The ids of its processes
    could exceed the limit of 200.
