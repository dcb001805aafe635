---
security_fixes:
  - On Aether 1.0.0-rc4, every API key could read the cluster secret and the other keys, and without keys
    every caller of the management port could. Nodes now read both from files. Give a cluster of 0.15.0 a
    new secret when you convert it, and replace its keys afterwards.
  - The exporter no longer gets the cluster secret.
breaking_changes:
  - On Aether 1.0.0-rc4, TLS and API keys are on by default, because plain ports turn into HTTPS after 67
    hours. Until you convert a cluster that runs without TLS, set ``aether_tls`` to ``false`` for it.
  - To convert a cluster of Aether 1.0.0-rc4 that 0.15.0 has formed, also one whose ports have turned, do
    this. (1) Rename ``aether_cluster_secret`` to ``aether_previous_cluster_secret``, set a new
    ``aether_cluster_secret``, and remove ``aether_tls``. (2) Run ``full_restart --check``, which prints the
    load balancer's new lines, the routes that will need a key, and the data that is lost. (3) Run
    ``authority``, and copy its ``ca.pem`` to the load balancer. (4) Run ``full_restart``, with
    ``-e aether_allow_data_loss=true`` if the plan names data, and load the balancer's new lines.
    (5) Remove ``aether_previous_cluster_secret``, and run ``monitoring`` if you have an exporter. A
    ``switchover`` to a second cluster converts it without a downtime.
  - On Aether 1.0.0-rc4, ``aether_app_access=public`` is refused together with ``aether_api_keys``, because it
    opens the management API. Use ``api_key``, with which public routes need no key.
  - On Aether 1.0.0-rc4, ``AETHER_API_KEYS``, ``AETHER_API_KEY`` and ``AETHER_CLUSTER_SECRET`` are refused in
    ``aether_extra_env``. Move them to ``aether_api_keys`` and ``aether_cluster_secret``.
minor_changes:
  - The playbook ``authority`` writes the certificate of the cluster's CA, and what Aether's CLI needs. The
    entry point ``trust`` of the role ``aether_tls`` gives that certificate to a load balancer.
  - A full restart changes the secret of a cluster with TLS, given ``aether_previous_cluster_secret``.
bugfixes:
  - Playbooks, keepers and the exporter follow a plain port of Aether 1.0.0-rc4 when it turns into HTTPS.
    ``status`` and each plan give the hours that are left.
  - A node with TLS that hangs is reported as hanging, and no longer as refusing the connection.
