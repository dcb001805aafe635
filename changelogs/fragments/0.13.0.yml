---
release_summary: |
  **An API key with the role OPERATOR can again restart, upgrade and remove members gracefully,
  scale slices down, and make room for a drain.** With ``aether_slice_instances``, version 0.12.0
  skipped the drains for such a key, or failed after the members had left.

  On the April builds, a move now waits until Aether can no longer repeat the previous one, which
  lost many messages. So a graceful change takes longer. After a recovery, the members get no
  traffic until the restored slices run.

  Run ``site`` and ``monitoring`` once after the upgrade. No node restarts for that.
  ``docs/site/upgrade-the-collection.md`` has the steps.
known_issues:
  - >-
    Support of Aether 1.0.0-rc4 is a preview that has run only on simulated nodes. There, only an API
    key with the role ADMIN can change a slice's minimum.
  - >-
    On the April builds, two of four removals of two of five members missed a limit of our test on real
    nodes. Both had to lower a count again, and one of them also stopped a member without a complete
    drain and lost more than 0.1 % of the messages. ``docs/real.md`` has the figures. Use ``switchover``
    if you cannot afford that.
  - >-
    On real nodes of the April candidate, one of four runs of ``add_node`` under load failed our check
    that messages flow through every member. The only such run on 1.0.0-alpha, and the only upgrade with
    a rollback in the test of a calm cluster, missed our limits for failed requests, and lost messages.
    ``docs/real.md`` has the figures.
  - >-
    Each unload of a subscriber can lose single messages. If the autoscaler lowers a count while a
    playbook makes room for a drain, all messages to that slice are lost for some seconds.
    ``docs/site/lost-messages.md`` lists the losses that the collection cannot prevent.
  - >-
    On three members, a stale entry of Aether can delay a graceful step by up to seven minutes, also
    in a rollback.
  - >-
    When ``replace_node`` gives one of three members a new address, one other member restarts without a
    drain, and sometimes both do. That fails requests, and can lose messages.
  - >-
    With an OPERATOR key on the April builds, each changed blueprint leaves a JAR of about 1 KB in the
    cluster's repository, which Aether cannot delete.
