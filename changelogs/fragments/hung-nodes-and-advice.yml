---
minor_changes:
  - >-
    On the April builds, a keeper restarts its node when that has not answered for 45 seconds. ``site`` restarts
    a hung node on every version. Both do so only if the other members have a majority, or most hosts have saved the state.
  - aether_host_info - the result ``hangs`` says whether the node is silent on its own host.
  - status - a finding that no play fixes says so.
bugfixes:
  - site, status - a node that hangs is no longer blamed on the firewall, and a closed port no longer advises ``site``.
  - >-
    A node that is out of sync gets the short sync interval only from its third start on. ``status`` warns of it only
    while most hosts have not saved the state.
  - >-
    status - no longer advises commands that are refused or change nothing: ``recover`` for too few or an even number of members,
    ``scale_slices`` for a slice that does not start, ``authority`` for the authority's own certificate, ``add_node`` and
    ``deploy`` in standby, and ``site`` on a stopped side.
  - >-
    status - on 1.0.0-rc4, ``remove_node`` is advised with the members' names, and ``migrations`` with the database to retry.
    ``site`` is no longer advised for an open replacement, or for an unhealthy node that answers.
  - status - a member that answers with errors needs attention. A member without a leader advises ``site``, which restarts only that one.
  - full_restart - a member is no longer taken for one of another cluster when all others have new addresses.
