---
bugfixes:
  - >-
    On 1.0.0-alpha and the April candidate, a drain or a higher count could start a slice on a member
    that had just unloaded it. Aether sometimes repeats an unload after 30 seconds, which then removed
    the new instance and its subscription. Playbooks and modules now wait up to 33 seconds before such
    a start.
  - >-
    A graceful step waits for stale entries for seven minutes in all, instead of seven minutes for each
    of its attempts.
  - >-
    remove_node - no longer refuses with ``last_in_balancer`` if a member that leaves only later
    carries the traffic of a step.
