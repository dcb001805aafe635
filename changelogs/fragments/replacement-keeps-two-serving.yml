bugfixes:
  - replace_node - in a cluster of three, a new host at a new address now enters the load balancer and
    runs ``aether_after_member`` before the second member leaves. One member served alone during that restart.
  - replace_node - ``aether_pause`` no longer delays the start of the new node while one member of three serves alone.
