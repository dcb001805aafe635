---
bugfixes:
  - >-
    On 1.0.0-alpha and the April candidate, Aether's autoscaler no longer undoes the counts of
    ``aether_slice_instances`` when the load falls, which lost messages. Each count is now also the
    slice's minimum, unless the blueprint has a ``minAvailable``. Run ``site`` once to set the
    minimums of a running cluster. Playbooks and modules lower them where needed, for which an API key
    needs the role ADMIN.
  - >-
    A repair that applies a blueprint again no longer leaves a scaled slice at one instance if the
    blueprint only calls that slice.
minor_changes:
  - deploy - warns if a ``minAvailable`` lets the autoscaler lower a subscriber below its count in ``aether_slice_instances``.
