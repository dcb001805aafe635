---
release_summary: |
  **Do not remove members with version 0.8.0.** On Aether 1.0.0-alpha and the April candidate, its
  ``remove_node`` can take the application down after a drain, and still succeed.

  **A killed playbook stopped the keepers' repairs for up to an hour.** Run ``site`` once: it installs
  keepers that resume within two minutes.

  **Variables of plays, imports and roles now take effect.** They were partly ignored, so run your
  playbooks with ``--check`` first.

  ``docs/site/upgrade-the-collection.md`` has the steps, and names the secrets that you should replace.
  The roles now form and change a cluster in your own playbook. Support of Aether 1.0.0-rc4 is a
  preview that has run only on simulated nodes.
known_issues:
  - On the April builds, a graceful change can still fail requests and lose messages, above all if the leader leaves.
    ``docs/real.md`` has the figures. Use ``switchover`` if you cannot afford that.
