bugfixes:
  - On 1.0.0-alpha and the April candidate, drains and lower instance counts deleted a slice's
    subscription, so that its messages were lost in silence. Plays, modules and keepers now keep it.
    Run ``rolling_restart`` once to heal a cluster that an earlier version may have damaged.
  - aether_drain - an extra instance that a play had left made ``make_room`` fail, and then became a
    wanted instance.
  - An instance that was started to protect routes could block the drain that it was started for.
minor_changes:
  - A lost subscription is part of health. ``status`` names it, ``verify`` fails, and ``site`` and the
    keepers repair it. The exporter has ``aether_slice_loses_messages``, with the alert
    ``AetherMessagesLost``.
  - On the April builds, a member can miss an unload and go on calling that instance. ``status`` names
    it, and plays and keepers repair it.
