---
known_issues:
  - >-
    On real nodes of the April candidate, three of six changes missed our limits. A growth failed 14 requests, a removal
    lost 14 messages, and twice a slice had only one instance for some seconds. See ``docs/real.md``.
  - >-
    Aether can lose single messages, above all when it unloads a subscriber. ``docs/site/lost-messages.md`` lists the
    losses that the collection cannot prevent.
  - >-
    Now and then a drain makes Aether remove a whole application. The playbook then fails, and the application is down
    until the keepers have deployed it again.
  - >-
    In a cluster of three, members may have to stop without a drain, as when each runs every slice, or one gets a new
    address. The plan names them. ``switchover`` avoids such stops.
  - On three members, a stale entry of Aether can delay a step by up to 400 seconds.
  - >-
    With an OPERATOR key on the April builds, each changed blueprint leaves a JAR of about 1 KB in the cluster's
    repository, which Aether cannot delete.
  - Support of Aether 1.0.0-rc4 is a preview. Few playbooks have run on real nodes of it, and ``rehearse`` failed there.
