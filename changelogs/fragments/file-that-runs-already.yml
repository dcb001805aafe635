---
bugfixes:
  - >-
    ``deploy`` now ends the warning that the cluster does not keep a blueprint's file, also if that
    file has its own ``minAvailable`` and runs already. It changed nothing, so the warning stayed.
