---
bugfixes:
  - >-
    ``save_state``, ``full_restart``, ``switchover`` and the keepers no longer change configuration
    overrides. Earlier versions turned tabs, line breaks and no-break spaces into blanks, other
    invisible characters into U+FFFD, and the API key into ``********``. If you have such values and
    have ever restored a state, check them with ``aether_settings``, and set them again. Then run
    ``site`` to update all keepers, and ``save_state`` for a new backup.
  - >-
    ``restore_state`` no longer reports ``newer_state`` for the file of a blueprint that was deleted without ``undeploy``.
  - >-
    ``aether_settings`` can set a value with a tab or a line break, and reports no change when it is
    set already.
  - >-
    A configuration override with a control character such as ESC, or a name of more than 200
    characters, no longer stops all saving. One whose name begins with ``node/ID/`` is restored under
    that name.
