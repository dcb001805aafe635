---
security_fixes:
  - >-
    monitoring - the exporter gets the key of ``aether_api_keys`` that has the lowest role, and no longer
    the ADMIN key of the playbooks. Without TLS, an exporter with a key no longer gets the cluster secret.
    Make sure that the list has a VIEWER key, and run ``monitoring``. If you do not trust the monitoring
    host with the ADMIN key that it has had, rotate that key.
bugfixes:
  - >-
    The first API keys of a cluster with an exporter are refused with the advice to run ``monitoring``
    first, instead of advice about rotating a key.
