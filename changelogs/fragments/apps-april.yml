---
removed_features:
  - The module ``aether_routes``.
  - aether_application - the options ``baseline``, ``version`` and ``allow``.
  - aether_artifact - the option ``allow_open_routes``, and the result ``not_on_disks``.
  - aether_blueprint - the options ``cli`` and ``allow_lost_routes``, and the result ``restart``.
  - aether_deploy - the options ``stand_in`` and ``allow_closed_routes``.
  - >-
    aether_blueprint, aether_deploy - the choices ``late_section``, ``no_factory``,
    ``only_instance``, ``open_route``, ``scheduled_task``, ``small_heap`` and ``values`` of ``allow``.
bugfixes:
  - >-
    aether_blueprint, aether_deploy - an instance on a member that has just died no longer counts
    as active.
  - >-
    aether_blueprint, aether_deploy - an API key without the role ADMIN gets the refusal ``key``,
    instead of the error ``no_member_answers``.
  - >-
    aether_blueprint, aether_deploy - no longer warn that ``[security.overrides]`` hold on one
    member only. Aether applies them on all members.
  - aether_blueprint - ``slices[].instances`` is 3 by default. Aether refuses fewer.
