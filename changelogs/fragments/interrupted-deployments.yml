---
bugfixes:
  - >-
    ``save_state``, ``full_restart`` and ``switchover`` leave out the copy of the previous version that
    an interrupted ``deploy`` has left. They refused to save it, or brought it back for good.
  - >-
    After an interrupted drain, a dry run of ``deploy`` or ``scale_slices`` counts the member that the
    real run puts back on duty. It refused with ``unplaceable``, although the real run succeeded.
