# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Bring a host's node to what the variables say, and keep the quorum
    description:
      - Starts the node, restarts it if it differs, or does nothing. The play needs C(serial=1).
      - The first host locks the cluster and plans for all. The last one installs the keepers, verifies and unlocks.
    options:
      # The settings of a node. After a change in this file, run bin/docs --update.
      aether_node_id:
        type: str
        description: The id of the node, by default the inventory name.
      aether_cluster_port:
        type: int
        default: 8090
        description: UDP port of the cluster. Gossip takes this port + 100.
      aether_management_port:
        type: int
        default: 8080
        description: TCP port of the management API.
      aether_app_http_port:
        type: int
        default: 8070
        description: TCP port of the slices.
      aether_environment:
        type: str
        choices: [local, docker, kubernetes, k8s]
        default: local
        description: The environment named in C(aether.toml).
      aether_heap:
        type: str
        default: 512m
        description: Heap of the JVM.
      aether_gc:
        type: str
        choices: [zgc, g1, ZGC, G1]
        default: zgc
        description: Garbage collector.
      aether_repositories:
        type: list
        elements: str
        default: []
        description:
          - Where the nodes look for slices. C(local) is the Maven repository in the folder C(repository) of O(aether_data_dir), C(builtin) the
            cluster's own repository in the members' memory, and C(remote:central) or C(remote:URL) another one.
          - When a blueprint is applied, the product asks only the first one.
          - Without a list, a new cluster gets C(local) and C(builtin), and a cluster that has nodes already keeps its order.
      aether_java:
        type: str
        default: java
        description: >-
          The Java command on the host, or its absolute path. If V(java) is missing or too old, a newer one in C(/usr/lib/jvm), C(/opt) or another usual
          folder is used.
      aether_java_options:
        type: list
        elements: str
        default: []
        description: Further options of the JVM. In a list, each entry is one argument, with its blanks. A text has several options.
      aether_config:
        type: dict
        default: {}
        description:
          - Sections of C(aether.toml) in the words of Aether's own documentation, such as C(database). They are merged into what the collection sets.
          - Passwords go to the environment of the node, in a file that only root reads.
          - Write a password that has braces with C(!unsafe), because it looks like a template.
      aether_host_config:
        type: dict
        default: {}
        description: What differs from O(aether_config) on one host. Both are merged.
      aether_app_access:
        type: str
        choices: [api_key, jwt, public]
        default: api_key
        description:
          - Who may use the application's port if C(aether_api_keys) is set. The management port wants a key in any case.
          - C(api_key) wants one of these keys for every route, also for public ones.
          - C(jwt) wants a token, from the issuer whose keys are at C(app-http.jwks_url) in O(aether_config).
          - C(public) wants nothing. It is right only if all routes are public.
      aether_extra_env:
        type: dict
        default: {}
        description: Environment variables of the node, written to a file that only root reads.
      aether_sync_interval_ms:
        type: int
        default: 300
        description: >-
          Milliseconds until a starting node asks the others for their state, plus or minus half of that. With the product's default of 5000, a write that
          arrives meanwhile leaves the node out of sync. With less than 300, the state may be lost when a majority is lost.
      aether_user:
        type: str
        default: aether
        description: The user that the node runs as.
      aether_user_group:
        type: str
        description: >-
          The group that the node runs as. By default V(aether), or the own group of an existing user on a host without a group of that name.
      aether_install_dir:
        type: path
        default: /opt/aether
        description: Where C(releases/) and the link C(current) are.
      aether_config_dir:
        type: path
        default: /etc/aether
        description: Where the configuration is.
      aether_data_dir:
        type: path
        default: /var/lib/aether
        description: The node's working directory.
      aether_service_name:
        type: str
        default: aether
        description: Name of the systemd service.
      aether_restart_sec:
        type: int
        default: 30
        description: Seconds until systemd starts a crashed node again; less than 30 counts as 30.
      aether_stop_timeout:
        type: int
        default: 15
        description: Seconds that a node may take to stop.

      # How a step is done. These do not change the node's files.
      aether_graceful:
        version_added: 0.6.0
        type: bool
        default: false
        description: >-
          Take each member out of the load balancer and drain it before it stops, and put it back when it serves. A slice that runs on every
          member has one instance less while the drains need that room.
      aether_balancer_delay:
        version_added: 0.6.0
        type: int
        default: 4
        description: Seconds that the load balancer needs to notice a failing health check, and that its open requests need to end.
      aether_balancer_checks:
        version_added: 0.7.0
        type: int
        default: 5
        description: >-
          How many health checks in a row must succeed until the load balancer uses a member again. HAProxy with C(http-check send-state)
          tells that itself. With V(0), playbooks do not watch the health checks.
      aether_before_member:
        version_added: 0.6.0
        type: path
        default: ""
        description: >-
          A file of tasks on the controller. They run on each host before its member changes, and know C(aether_member),
          C(aether_action) and C(aether_hook).
      aether_after_member:
        version_added: 0.6.0
        type: path
        default: ""
        description: >-
          A file of tasks on the controller. They run on each host after its member has changed successfully, before it
          returns to the load balancer, and know the same variables as O(aether_before_member).
      aether_drain:
        type: str
        choices: [never, when_possible, always]
        default: never
        description: >-
          Drain members before they stop. This keeps a slice with a single instance running. With V(always) the playbook fails if a drain fails.
          O(aether_graceful) drains without this.
      aether_make_room:
        type: bool
        default: false
        description: Allow a drain to run one instance less of a slice meanwhile, if every member on duty has one.
      aether_drain_allow:
        type: list
        elements: str
        choices: [majority, only_instance, deployment, unhealthy, unsound, unsettled, no_room, lost_routes]
        default: []
        description: Refusals of a drain to override. V(unsound) is the old name of V(unhealthy).
      aether_drain_timeout:
        type: float
        description: Seconds for each step of a drain; by default 30, and 5 for each slice.
      aether_sync_attempts:
        type: int
        default: 8
        description: How many more times a node that comes up out of sync is restarted.
      aether_ready_timeout:
        type: float
        default: 60
        description: Seconds from a start until the node is a member in sync. On 1.0.0-rc4 the default is 120.
      aether_purge:
        type: bool
        default: false
        description: Remove unit, configuration and data of a node that leaves from its host.
