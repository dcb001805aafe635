trivial:
  - >-
    ``bin/bench`` compares ``graceful-restart`` and ``switchover`` with bash scripts. With
    ``--profile`` it prints the seconds of each play by task.
