---
bugfixes:
  - >-
    On 1.0.0-rc4, ``site`` and the other playbooks no longer stop a cluster that was down when they
    made their plan, and has formed since. They end with the code ``outdated_plan``.
