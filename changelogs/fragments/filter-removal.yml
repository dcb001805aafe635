---
bugfixes:
  - The removal of a packet filter waits for a repair that its timer has just ordered. That repair
    could leave a file in ``/run``, or load the table again.
