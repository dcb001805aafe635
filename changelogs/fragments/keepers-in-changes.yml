---
bugfixes:
  - >-
    keeper - ``/ready`` fails after a new start of the cluster until every restored slice runs, so
    publishers get no traffic before their subscribers. It gives up after three minutes without
    progress.
  - keeper - the replacement of a member no longer counts as a new start of the cluster.
  - keeper - the copy ``NAME-former``, which serves during a deployment, is no longer saved.
  - keeper - a new member no longer saves the counts that an interrupted growth has lowered.
  - >-
    monitoring - ``AetherStateNotSaved`` no longer fires for the keeper of a member that is down
    or is being replaced, and ``AetherNoMargin`` does not begin to fire while a playbook holds the lock.
