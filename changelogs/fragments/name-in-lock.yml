bugfixes:
  - The refusal ``locked`` names the playbook that holds the lock, such as ``remove_node``. It named the first play, such as "Plan the change".
