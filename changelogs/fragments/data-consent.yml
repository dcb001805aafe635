breaking_changes:
  - A cluster that has run, is down and has no saved state forms anew only with
    ``-e aether_allow_data_loss=true``, because nothing shows whether it had entities, streams or durable topics.
  - A cluster with entities, streams or durable topics refuses ``add_node`` while its hosts use more than 90 %
    of their processors. Lower the load, or add ``-e aether_allow_overload=true``.
