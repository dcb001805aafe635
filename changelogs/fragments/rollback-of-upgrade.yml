bugfixes:
  - >-
    upgrade - a rollback works while the application fails. It put the good build on trial, and gave
    the canary the bad one back. An upgrade to a build that the hosts have got earlier has no trial
    now, whatever ``aether_trial_seconds`` says.
minor_changes:
  - >-
    upgrade - the last lines give the command for the rollback.
