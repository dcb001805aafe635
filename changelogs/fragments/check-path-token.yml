---
security_fixes:
  - >-
    The query of ``aether_check_path`` is no longer printed, logged, written to
    ``aether_release_file`` or stored in the cluster. If your path has a token, replace that token.
    Earlier versions have left it in Ansible's logs, in release files, in reports and in support
    bundles. After a failed deployment, it is also in the configuration override
    ``aether-former.*`` until the next version is deployed, and in the states that were saved
    meanwhile.
  - >-
    The command in the reports of ``aether_report_dir`` no longer shows a secret that was given with
    ``-e`` and has a quote or an escape in it, or is short. Search your earlier reports for values of
    ``aether_check_headers`` and for passwords, and replace those that you find.
