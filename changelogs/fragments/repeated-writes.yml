---
bugfixes:
  - >-
    On 1.0.0-alpha and the April candidate, a drain or another count could lose many messages if the
    slice had just started or unloaded on the same member, because Aether sometimes repeats that after
    30 seconds. Playbooks and modules now wait until the last such change is 33 seconds old.
  - >-
    A graceful step waits for stale entries for seven minutes in all, instead of seven minutes for each
    of its attempts.
  - >-
    remove_node - no longer refuses with ``last_in_balancer`` if a member that leaves only later
    carries the traffic of a step.
