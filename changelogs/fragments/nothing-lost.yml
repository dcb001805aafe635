---
bugfixes:
  - A restore no longer drops a blueprint whose id is also the name of a slice or an override.
  - A saved state that lacks JARs gets a warning and the result ``missing_jars``. Keepers and ``uninstall`` add the JARs to states of 0.4.0.
  - Folders with files of others keep their owner and mode. ``uninstall`` and ``aether_purge`` leave the other files of the node's user.
  - needrestart no longer restarts nodes.
  - Plans name what depends on a changed folder, user or port.
  - Members named like ``app-1`` are no longer merged. On 1.0.0-rc4, an id of no known member is shown whole.
  - The play ``adopt`` works with a YAML inventory.
  - A harmless variable without effect gets a warning instead of a refusal.
  - Under ansible-navigator, saved states and bundles no longer go into its temporary folder.
  - A scratch node can write to the ``LogsDirectory``, ``CacheDirectory`` and ``StateDirectory`` of a drop-in.
minor_changes:
  - The preflight warns of a systemd older than 247. Amazon Linux gets Corretto. httpx must be older than 1.
breaking_changes:
  - Since 0.5.0, with ``aether_via`` the ``path`` of a saved state is on the controller. Use ``delegate_to`` to save on the host.
  - Since 0.5.0, rows of the filter ``slice_table`` leave out the group that most slices have.
