minor_changes:
  - On 1.0.0-rc4, a node that gets no seat in time is reported with the components that it waits for,
    and with the load of its host. The next run restarts founders that have not become ready.
  - On 1.0.0-rc4, if a new cluster needs a host that does not answer, ``status`` and the refusal print
    the command that goes on without it.
  - On 1.0.0-rc4, the rollback of a full restart forms the cluster with three founders, so that it can
    still shrink.
bugfixes:
  - A change is refused before any node stops if ``aether_cluster_secret``, ``aether_api_keys``,
    ``aether_tls``, the cluster's name, or on 1.0.0-rc4 the JAR differs between the members. A lookup
    that gave each host its own secret stopped a healthy cluster.
  - With ``aether_tls_before``, ``full_restart`` no longer fails with ``late_change`` because of JARs
    that are only on the hosts' disks.
  - On 1.0.0-rc4, a saved state no longer has the counts to which the autoscaler has cut slices while
    a member was away.
  - On 1.0.0-rc4, ``recover`` and ``site`` can restore slices with a ``SNAPSHOT`` version.
  - The error of a full restart that was rolled back names the entities, streams and topics that are lost.
