bugfixes:
  - After a failed drain, and before the leader stops, each repair is tried even if another one fails.
    Each failure is printed with its cause.
