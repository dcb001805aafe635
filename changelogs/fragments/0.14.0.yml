---
release_summary: |
  **This release keeps two slips from harming a cluster.** If the inventory gave a member a new host
  while its node still ran, ``site`` started a second node with the same id. And if running members
  were deleted from the inventory before their removal, the playbooks advised stopping them, after
  which the cluster could lose no further member. Both are now refused, with the commands that help.

  The plan of a graceful change names each member whose step may lack a drain. ``replace_node``
  keeps two of three members serving during its second restart. Making room for a drain lowers a
  slice's minimum only right before its unload, which gives Aether's autoscaler less time to interfere.

  Run ``site`` and ``monitoring`` once after the upgrade. No node restarts for that.
  ``docs/site/upgrade-the-collection.md`` has the steps.
known_issues:
  - >-
    Support of Aether 1.0.0-rc4 is a preview that has run only on simulated nodes. There, only an API
    key with the role ADMIN can change a slice's minimum.
  - >-
    On the April builds, an upgrade of three members that each run every slice may have to stop two of
    them without a drain. The plan names them. In two runs on real nodes, 25 and 27 requests failed,
    where our limit is 5. Use ``switchover`` if you cannot afford that.
  - >-
    When ``replace_node`` gives one of three members a new address, one other member restarts without a
    drain, and sometimes both do. One member serves alone during the first restart. On real nodes, 42
    and 58 requests failed, and messages can be lost.
  - >-
    On real nodes of the April candidate, one of two growths, one of two removals and one of two
    recoveries missed a limit of our test. The growth failed 9 requests and lost 0.11 % of the messages,
    the removal had to lower two counts twice, and the recovery left a slice with one instance too few.
    ``docs/real.md`` has these figures, and those of older runs that have not been repeated.
  - >-
    Now and then a drain makes Aether remove a whole application. The playbook then fails, and the
    application is down until the keepers have deployed it again.
  - >-
    Each unload of a subscriber can lose single messages. If the autoscaler lowers a count while a
    playbook waits between two moves, all messages to that slice are lost for some seconds.
    ``docs/site/lost-messages.md`` lists the losses that the collection cannot prevent.
  - >-
    On three members, a stale entry of Aether can delay a graceful step by up to 400 seconds, also in a
    rollback. If a playbook restarts a member at its end because of such an entry, it does not drain
    that member.
  - >-
    With an OPERATOR key on the April builds, each upload of a changed blueprint leaves a JAR of about
    1 KB in the cluster's repository, which Aether cannot delete.
