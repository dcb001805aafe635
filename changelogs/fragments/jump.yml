---
minor_changes:
  - Every play works behind a jump host, without a variable. If the controller reaches the hosts by ssh only, the requests go through them.
  - With ``aether_via``, only the requests go through that host, which needs no httpx any more. Saved states are written on the controller.
bugfixes:
  - A cluster that cannot be reached is not reported as one without a majority.
