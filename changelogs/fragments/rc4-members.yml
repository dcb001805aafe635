minor_changes:
  - "``full_restart -e aether_reboot=always`` patches and reboots all hosts during its downtime."
  - "``rehearse`` names the plays that a failed row affects. On 1.0.0-rc4 it tries a second replacement, keys with a public application, and ``/config``."
  - On 1.0.0-rc4, ``status`` reports a replacement that is used up or gets no slices, and an open management API.
bugfixes:
  - On 1.0.0-rc4, a replacement announces its role, without which it is not admitted. Each process has its own storage, and 40 s to stop.
  - On 1.0.0-rc4, a ``rolling_restart`` of several members is refused before any stop, unless ``aether_repeated_replacements`` is set.
    A new cluster secret needs ``full_restart``.
  - On 1.0.0-rc4, an open management API is also noticed before the cluster has a leader.
