breaking_changes:
  - On 1.0.0-rc4, ``deploy`` refuses a slice that lacks a section of the configuration or needs another
    version of a library, instead of warning. ``aether_deploy_allow`` lifts these refusals.
  - A slice that was built for the April builds is refused wherever it would reach a cluster of
    1.0.0-rc4, which cannot load it. That includes a restore, ``upgrade`` and ``switchover``.
minor_changes:
  - The last lines of ``deploy`` repeat each warning. On 1.0.0-rc4, one names the routes that need an API key.
  - On 1.0.0-rc4, ``deploy`` refuses what is wrong with the build itself before it takes the lock. It does
    so also with ``aether_release_file``, and when another playbook imports it.
  - On 1.0.0-rc4, a section of ``aether_config`` whose name resembles one of the node gets a warning.
bugfixes:
  - A scheduled task that you have paused is paused again in a new version of its slice, and after a rollback.
  - On 1.0.0-rc4, ``deploy`` keeps the count of a slice that was scaled up. It returned to the blueprint's.
  - On 1.0.0-rc4, a dry run refuses an invalid blueprint, a topic without a subscriber, and a route that
    two slices have.
  - On 1.0.0-rc4, a blueprint with ``slices = [...]`` is refused with the advice to write ``[[slices]]``.
  - The refusals of a name that is too long, of a huge number in a blueprint, and of an address such as
    ``192.0.2.14/24`` in ``aether_management_from`` name the real reason.
