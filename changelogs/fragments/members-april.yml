---
removed_features:
  - aether_drain - the options ``intent_path`` and ``intents``, and the result ``intent``.
  - aether_node - the option ``attempts``, and the result ``unfinished``.
  - aether_preflight - the option ``allow_even``.
minor_changes:
  - The refusal ``member_count`` says how to get a number of members that Aether runs with.
  - remove_node - instance counts always fall after the last step.
bugfixes:
  - aether_node - without a plan, no member stops if another one has lost its seat since the task
    began.
  - aether_node - a dry run refuses a restart if the JAR of a slice is missing, as the real run
    does.
