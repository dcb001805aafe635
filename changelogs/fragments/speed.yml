minor_changes:
  - The plays that change members are faster. They leave out visits to hosts that have nothing to install and no keeper to stop, and with
    pipelining the cluster's lock needs no module.
  - The plan measures the processors of the hosts only if it could refuse because of them, so not for ``add_node``, ``full_restart``, or with
    ``aether_allow_overload``. Its result ``capacity`` then has the load that the nodes tell.
bugfixes:
  - In a play of your own, each task of a module that asks the cluster loaded the whole collection again, which took 0.4 s.
