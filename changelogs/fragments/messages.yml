minor_changes:
  - aether_info - in ``unsettled``, slices with the same problem share a sentence, which names members only if their views differ.
bugfixes:
  - >-
    A printed command keeps the run's options for the connection, become and the vault. A refusal
    for the lock quotes the error of ssh, and advises no recovery after a rejected login.
  - >-
    A refusal with several reasons has a line for each. A removal that leaves too few members for
    several slices gives one reason, with a command for each slice. The command that a refusal
    advises stands whole on its own line.
  - >-
    After an interrupted removal, ``status`` prints the command that finishes it. ``keeper`` says on
    which hosts it has changed something.
  - >-
    A host's name in ``aether_remove``, ``aether_replace`` or ``aether_confirm_dead`` is refused with
    the node id to use. ``add_node`` says when it finds no new host, ``capacity`` prints a removal
    that is accepted, and ``restore_state`` names the newest state in a folder of several.
  - >-
    An unknown name in ``aether_replace`` is refused as such, and no longer with the advice to declare it dead.
    After an interrupted growth, no advice takes a node out of the inventory that has begun to join.
  - >-
    A value in a message is no longer rewritten when it looks like the name of an option.
  - >-
    A variable in capitals or with hyphens gets a warning, and a vaulted variable without its
    password is named. With ``use_proxy``, a dead proxy is no longer taken for dead nodes.
  - >-
    The old host of a replaced member keeps its own passwords and keys, however they are spelled.
  - >-
    A restart is refused if ``-Xms`` is above the heap, or if the drop-in for a port below 1024 lacks
    ``CapabilityBoundingSet``. Before, the member stopped and did not start again.
  - >-
    On the April builds, ``deploy`` and ``status`` warn of a route that lies below the route of
    another slice. On 1.0.0-rc4 they no longer report shared routes, which cannot exist there.
