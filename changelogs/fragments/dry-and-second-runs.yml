bugfixes:
  - A second run of ``replace_node`` with ``aether_old_host`` no longer fails on a cluster with entities or streams.
  - A second run of ``remove_node`` no longer writes to the hosts that have left.
  - A dry run waits for a copy that lags for a moment, as the real run does, instead of failing with ``copy_missing``.
