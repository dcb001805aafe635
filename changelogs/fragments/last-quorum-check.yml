---
bugfixes:
  - The last quorum check of a change also fails the run if its module ends without a verdict.
