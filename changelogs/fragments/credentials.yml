---
minor_changes:
  - Plans, ``preflight`` and the role ``aether_tls`` check certificate files and API keys before a host changes. A change of
    authority that skips a step is refused, with the missing step. Certificate files have only run on simulated nodes.
  - The certificate files of a node may be DER, PKCS#7 or PKCS#12. With ``aether_tls_own_ca``, ``aether_tls_ca`` may name the trusted authorities.
  - Without ``aether_api_key`` and a cluster secret, playbooks, keepers and the exporter use the first ADMIN key of ``aether_api_keys``.
  - aether_service - add the option ``for_next_start``.
  - aether_host_info - return ``credentials``.
security_fixes:
  - A private key in the file of ``aether_tls_cert`` or ``aether_tls_ca`` is no longer copied to ``node.pem`` or ``ca.pem``, which every user
    of the host could read. Replace such a key. Certificates no longer open ``aether_config_dir`` to all users.
bugfixes:
  - A renewed certificate is drift. Certificates are written in the member's step, and a rollback restores the previous ones.
  - A failed restart is rolled back also if no leader was known, as always with the runbook's API.
  - A started node that refuses the key or certificate of the playbooks is not restarted again. A member is rolled back.
  - An authority from plain ``openssl req -x509`` also works from Python 3.13 on. Other errors of a certificate have OpenSSL's reason.
  - The role ``aether_tls`` refuses certificate files for an API that ignores them, and another cluster secret for a running node.
  - The support bundle no longer says that a node with the runbook's API runs without its configuration and TLS.
