---
minor_changes:
  - rolling_reboot, full_restart - refresh package lists and download updates before a node stops, and
    refuse to reboot the controller. ``aether_dnf_releasever`` selects the release for dnf.
  - status - names instance counts that an interrupted drain has left lowered.
  - aether_service - new option ``restart_on_change``.
bugfixes:
  - rolling_reboot - ``if_required`` notices a new Debian kernel, leaves out hosts without updates, and
    does not reboot for an error of dnf. A member starts again if patching changes Python or Java.
  - Plays work on hosts with different Python versions, for an ssh user without a writable home, and
    with connection plugins such as podman.
  - site - waits for keepers that it updates, and reports the update.
  - adopt - names folders for heap dumps and other output that would become read-only.
  - uninstall - keeps a folder ``storage`` that the node has not created, and files older than ``adopt``.
