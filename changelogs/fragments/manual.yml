---
minor_changes:
  - The manual has a page of concepts, and its pages for tasks have numbered steps and say what to do if a playbook fails.
    The page on the first cluster now has every command.
