---
bugfixes:
  - >-
    An API key with the role OPERATOR can again restart, upgrade and remove members gracefully, scale
    down, and drain with ``make_room``. With ``aether_slice_instances``, version 0.12.0 skipped the
    drains, or failed after the members had left.
  - >-
    A restart or an upgrade that ends a drain which you hold restores the counts that the drain had
    lowered, and its plan says so. After a start without a playbook, the member's keeper restores them.
  - >-
    The wait for repeated writes goes by the members' own clocks. A controller whose clock was ahead
    never waited. A repetition now counts like any other event, so one move may wait twice.
  - >-
    A count that is lowered for drains goes into its blueprint at once, so it stays lowered when the
    leader changes.
  - >-
    remove_node - moves the instances of a leaving member whose routes the others have forgotten.
    It started extra instances instead, and a later step had to lower those counts again.
  - >-
    If Aether rejects a blueprint that sets a minimum, the message and the last lines give its reason.
  - >-
    The last lines name each gap in the routes that a step has announced, with its time.
  - >-
    Before a version is replaced, its count becomes its minimum. Aether's autoscaler could otherwise
    bring that version back when the load fell.
  - >-
    A member that drains stays in the load balancer for the slices that are busy now, instead of those
    that were busiest since its start.
  - >-
    status - names a slice whose count of ``aether_slice_instances`` the autoscaler can still lower.
    ``site`` warns of a ``minAvailable`` that version 0.11 may have written.
minor_changes:
  - >-
    On 1.0.0-alpha and the April candidate, an OPERATOR key may apply a blueprint whose slices and
    versions run already.
