---
minor_changes:
  - >-
    The findings of ``status`` and the most common refusals say "playbook", and give their reasons.
    A misspelt variable is reported as unknown, with a question about the likely name. Codes and
    results keep their names.
