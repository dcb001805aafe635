minor_changes:
  - full_restart, recover - before a node stops, a scratch node starts on each host with the new JAR and configuration, in a
    network of its own. If it fails, the play refuses with the node's reason. ``aether_scratch_node=false`` does without it.
  - full_restart, recover - if the cluster does not form or get its state, the former release and configuration come back with
    the state. The play fails, and says how long the cluster was down. ``aether_go_back=false`` leaves the nodes as they are.
  - aether_service - the option ``snapshot`` keeps files on the disk, and puts them back later.
