---
bugfixes:
  - >-
    No playbook starts a second node with the id of a running member. If the inventory gave a member
    a new host while its node still ran, ``site``, ``add_node``, ``rolling_restart`` and ``upgrade``
    did so. They now refuse with ``still_alive``, and the refusal and ``status`` say how to move
    the member.
  - >-
    ``remove_node`` no longer advises stopping members that were deleted from the inventory before
    their removal. The cluster could lose no member afterwards, and the removal was refused. The same
    holds for the advice to stop the last listed member on 1.0.0-rc4.
  - >-
    A refusal about the members ends with the command that helps in that situation, as ``status``
    does. It offers ``aether_allow_even`` or ``aether_allow_small`` only if the change is then possible.
  - >-
    ``status`` names ``replace_node`` for a member whose host is dead, and ``recover`` if most members
    have new hosts. It no longer advises ``site`` while new hosts wait for ``add_node``.
  - >-
    ``replace_node`` gives the host of ``aether_old_host`` the ssh settings of the cluster's group and
    the id of its member. If it is unreachable, the output names it, and not another member.
  - >-
    A plan refuses swapped addresses also if both nodes are stopped, and ``full_restart`` refuses a
    cluster of one member, which would never become active.
  - >-
    The only member that has kept its host is no longer taken for a node of another cluster.
  - >-
    ``deploy`` refuses while a member runs on another host than the inventory says. That member got
    instances of the new version without their JARs.
