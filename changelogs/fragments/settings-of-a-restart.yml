---
minor_changes:
  - Plans and ``status`` name each setting that a restart adds, changes or removes, with secrets by
    name only. ``aether_host_info`` returns ``setting_digests`` for that.
bugfixes:
  - A drop-in that has changed since the node started is drift, also if it sets no environment
    variable. Role ``aether_roll`` restarts that node once.
  - With ``--diff``, the code of the keeper or the exporter takes one line.
  - A dry run says that new nodes would be started, and raises no alarm because they do not run.
