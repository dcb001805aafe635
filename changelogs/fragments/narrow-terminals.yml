---
minor_changes:
  - The findings of ``status`` and the tables of members and slices fit a terminal of 80 columns.
