---
breaking_changes:
  - >-
    On the April builds, each instance count is also the slice's minimum, unless the blueprint has
    ``minAvailable``. So Aether's autoscaler no longer unloads an instance when the load falls, which lost
    messages. Run ``site`` once: it sets the minimums of running applications, and restarts nothing. If an
    application came from ``scale_slices``, ``aether_blueprint`` or another tool, apply its file once more. To let
    the autoscaler lower a count, write ``minAvailable``.
  - >-
    ``deploy`` and ``aether_deploy`` refuse to replace a running slice that has routes without a check path. Set
    ``aether_check_path``, or add ``no_check_path`` to ``aether_deploy_allow`` (``allow`` of the module).
  - >-
    ``deploy`` and ``aether_deploy`` refuse to replace a running subscriber, because messages are lost meanwhile.
    Use ``switchover``, or add ``lost_messages`` to ``aether_deploy_allow``.
  - >-
    ``deploy`` and ``aether_deploy`` refuse an application whose metrics will fill the heap. Raise ``aether_heap``
    and run ``rolling_restart``, or add ``small_heap`` to ``aether_deploy_allow``.
  - >-
    ``scale_slices`` and ``aether_blueprint`` refuse a change that would run a slice with one instance twice. If
    that slice may run twice for a while, add ``only_instance`` to ``aether_deploy_allow``.
  - >-
    On the April builds, ``app-http.forward_timeout`` is 20 s instead of 5 s, so that a slow request does not run
    twice. No node restarts for this. Each gets the value when a playbook restarts it, so run ``rolling_restart``
    when it suits you. To keep 5 s, set ``forward_timeout`` in the section ``app-http`` of ``aether_config``.
minor_changes:
  - >-
    ``remove_node`` lowers a count that the autoscaler or ``scale_slices`` has raised, as far as the blueprint's
    own, instead of refusing with ``no_place``.
  - >-
    ``status`` reports a count that the autoscaler has lowered below its blueprint's, and ``site`` raises it again.
bugfixes:
  - Keepers and ``status`` notice it when the autoscaler starts a version again that was rolled back.
  - >-
    A blueprint with a lower count no longer fails with ``not_settled`` when another of its slices needed an extra
    instance meanwhile.
