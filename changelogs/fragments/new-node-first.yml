---
minor_changes:
  - >-
    add_node - with ``aether_graceful``, a new node now starts before any member stops if a slice
    runs on every member. No instance count is lowered any more. That node restarts once more at the
    end, so its hooks run for a start and for a restart. If it does not get in sync, the playbook
    continues in the previous order.
  - >-
    add_node and the roles - with ``aether_graceful``, the counts of ``aether_slice_instances`` rise
    as the new nodes join, as far as the remaining drains allow.
  - >-
    aether_plan_info - the option ``new_node_first`` asks for that order.
bugfixes:
  - >-
    A slice that does not reach its count no longer holds back the others, when counts are raised or
    restored. The error says which slices were scaled, which slice lacks instances, and what to run.
  - >-
    add_node - a growth by way of a size in between no longer stops when a new id sorts first, and
    its new members are drained before they restart.
  - >-
    The documentation promised that a network failure during a resize can never leave two sides that
    both commit. That is possible for 18 seconds or more.
