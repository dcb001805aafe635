---
security_fixes:
  - >-
    On the April builds, ``aether_app_access: public`` opens routes with ``role:admin`` or
    ``role:service`` to everybody, although the manual said that they reject every request. If you
    have ever used that mode, run ``status``, which now names the open routes, and check whether
    strangers have used them. To close them, set ``aether_app_access: api_key``, and run
    ``rolling_restart``. Deployments, restores, switchovers and starts of nodes that would open a
    protected route are now refused.
  - >-
    The April builds apply ``[security.overrides]`` of a blueprint on one member only. ``status`` now
    reports a deployed blueprint with that section, if the cluster keeps its file. Check whether
    you rely on it to protect a route.
minor_changes:
  - >-
    aether_artifact, aether_info, aether_state - the option ``allow_open_routes`` accepts
    open routes for signed-in users. By default it follows ``aether_deploy_allow``.
breaking_changes:
  - >-
    While ``aether_app_access: public`` opens a protected route, ``verify`` fails, no playbook starts a node
    in that mode, and the keepers restore nothing. Before you upgrade the keepers, set ``aether_app_access``
    to ``api_key`` or ``jwt``, or declare the route as ``public`` in its slice. To keep routes for signed-in
    users open, put ``open_route`` into ``aether_deploy_allow`` of the inventory instead. No option opens a
    route with a role.
  - >-
    deploy, aether_deploy, aether_blueprint - a blueprint with ``[security.overrides]`` is refused on the
    April builds. Move these rules into the ``routes.toml`` of the slices. A saved state with such a
    blueprint is still restored.
  - >-
    ``app-http.security_mode`` and ``app-http.jwks_url`` are refused in ``aether_settings``, and on the
    April builds as system properties in ``aether_java_options``. Aether does not apply them there. Remove
    them, and use ``aether_app_access`` and ``aether_config``.
