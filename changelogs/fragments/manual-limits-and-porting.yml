---
minor_changes:
  - README says how many real runs of each change met our limits, what a drain can cost, and when to use ``switchover`` instead.
  - The page ``docs/site/upgrade-the-collection.md`` has one table of what to run for the version that you have.
    The porting guide of each version is in this changelog.
