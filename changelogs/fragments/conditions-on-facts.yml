bugfixes:
  - >-
    aether_roll - a ``when`` on facts that an earlier play has gathered is evaluated for all hosts
    again, as in 0.10.0. If facts that are gathered later skip a member that is down, the role
    checks the other members, warns, and releases the lock. It had ended silently, and left the
    lock.
