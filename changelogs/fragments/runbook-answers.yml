bugfixes:
  - With the API of the scaling runbook, an entry of ``/slices`` needs only ``nodeId``, and a node may run several instances of a slice.
    A node without slices gets its drain request, too. An endpoint without an id takes it from the name of its host.
  - If the cluster lists nodes for which a task has no endpoint, the task names them, and no longer says that they are no members.
