---
bugfixes:
  - The collection works without its folder ``docs``, which distributions remove from their packages.
