---
minor_changes:
  - status, site - drift covers all that a restart would write. That includes each setting of the unit, the path of Java, and the owner and mode of each file.
  - status - names a removed node that is connected again, and a saved state that the keepers have passed over.
  - aether_host_info - new results ``unit_digests``, ``permissions``, ``saved_states``, ``keeper_collection`` and ``boot_id``.
    ``aether_preflight_info`` returns ``boot_id``, too.
  - A playbook warns when it downgrades a keeper, and refuses if that keeper could not read the newest saved state.
security_fixes:
  - A part of the password in ``aether_jar_url`` was printed and logged if it had a ``/``. Such passwords now work.
    Passwords in ``aether_monitoring_pip_arguments`` and in the URL of a proxy could be shown, too. Change those that your logs have.
  - support_bundle - removes the arguments of ``aether_state_copy``, and the parts of a password that an error quotes.
bugfixes:
  - authority - a wrong or missing ``aether_tls_ca_passphrase`` fails. It replaced the key of the authority.
  - A host that was cloned, renamed or given another member's address is explained. The advice was to purge or remove a healthy member.
  - remove_node - names a dead member as removed, and no longer advises to repair its host.
  - A keeper never restores an older state in place of one that has a newer format.
  - The advice to use ``--ask-become-pass`` also appears with sudo-rs and doas.
