minor_changes:
  - >-
    On Aether 1.0.0-rc4, ``site`` forms a cluster, and forms it anew after a halt or a power cut. ``add_node``, ``remove_node``,
    ``upgrade``, ``full_restart`` and ``recover`` form it anew with a downtime, and ask first. The inventory needs ``aether_cluster_secret``.
  - >-
    ``upgrade`` leads from 1.0.0-alpha or the April candidate to 1.0.0-rc4 with the applications, and back if the new cluster does not form.
  - >-
    ``aether_host_info`` returns ``last_id``, ``aether_service`` has the option ``identity``, and ``aether_state_info`` has ``refuse_unfit``.
