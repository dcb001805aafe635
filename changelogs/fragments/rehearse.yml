minor_changes:
  - rehearse - the new play starts three nodes of the inventory's JAR on one host, apart from the cluster, and shows in a table
    whether they do what the plays rely on. The module ``aether_rehearsal`` does the work.
