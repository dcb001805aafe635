minor_changes:
  - deploy, status, capacity - estimate what the history of metrics needs on 1.0.0-alpha and the April
    candidate, and name the ``aether_heap`` that fits if the present one does not (``small_heap``).
  - aether_capacity_info - returns that estimate as ``history``.
bugfixes:
  - A node of 1.0.0-alpha or the April candidate that is out of heap exits, and systemd starts it
    again. It used to hang. Running nodes get the new unit when a play next restarts them.
  - capacity - full heaps lead to the advice ``size_up``, not ``scale_out``. The alert ``AetherHeapHigh``
    no longer advises more nodes either. Each node keeps the metrics of all, so more need more heap.
