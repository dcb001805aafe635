---
breaking_changes:
  - The exporter gets a VIEWER key that follows from the cluster secret, and no longer a key that can change
    the cluster. Nodes accept that key from their next start, so convert or restart them before you run
    ``monitoring``. If ``aether_check_path`` needs an application role, put a VIEWER key with that role into
    ``aether_api_keys``.
  - The Prometheus that ``monitoring`` installs listens only on loopback, and restarts once for that. If other
    hosts such as Grafana read it, first add ``--web.listen-address=ADDRESS:9090`` to ``ARGS`` in
    ``/etc/default/prometheus`` or ``/etc/sysconfig/prometheus``.
  - The playbooks ``remove_node`` and ``replace_node`` delete the saved states on a host that has left, if most
    remaining members have them or later ones. To keep an older state, copy it away first. On hosts that
    left earlier, delete the content of ``/var/lib/aether-state`` yourself.
