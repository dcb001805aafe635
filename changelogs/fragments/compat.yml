---
minor_changes:
  - A saved state has the JARs from the hosts' disks, so it rebuilds a cluster on fresh hosts. That holds for ``save_state``, ``full_restart``
    and the keepers. A restore puts the JARs where the nodes look, also one on a host or by the keepers.
bugfixes:
  - aether_artifact - with ``aether_via``, or with ``endpoints`` of the inventory, the JAR gets to the hosts' disks. If it cannot, the task warns.
  - deploy - needs no ssh if the cluster asks its own repository first, and takes a blueprint that is on the host of ``aether_via``.
  - What ``deploy`` has released is saved without its file, also after a repair or after the autoscaler. The file is accepted with its own id.
  - An empty ``aether_monitoring_prometheus_service``, ``aether_monitoring_promtool`` or ``aether_tls_cryptography_package`` means none again.
  - A play can read the defaults of a role after it again, and ``aether_preflight`` takes all its former parameters.
  - The filter ``node_service`` takes the step of ``results_of`` again. Five filters that are gone name the new way.
  - keepers - after a power cut, they do not wait two minutes for a keeper of the first kind on the leader's host.
