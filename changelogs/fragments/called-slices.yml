---
bugfixes:
  - >-
    ``aether_slice_instances`` with one value for all slices also scales a slice that Aether adds
    because another one calls it. Such a slice was taken for a singleton.
