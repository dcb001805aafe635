---
minor_changes:
  - >-
    An instance that Aether shows as active no longer counts for a moment if its node has not
    loaded it, or is dead. ``status`` and support bundles have no sentence about such an entry.
  - >-
    The removal of a slice whose node keeps it loaded now fails after its timeout, instead of
    ending with a remark after 20 s.
  - >-
    Messages about the instances of slices no longer name the view of single members, because
    Aether's leader answers for all of them.
