---
minor_changes:
  - The playbook ``rehearse`` has the row ``archive``. It takes the records of a stream from the files of a halted
    cluster to a new one, and reads them there at their offsets. Its host now needs ``git``.
