---
trivial:
  - bin/test runs the linters, the unit tests in virtual time, and the runbook. .ci/run adds the other plays.
