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
        description: The id of this host's node. The default is the host's name in the inventory.
      aether_cluster_port:
        type: int
        default: 8090
        description: >-
          The UDP port on which the nodes talk to each other. They also use this port + 100, to
          detect failed members (gossip).
      aether_management_port:
        type: int
        default: 8080
        description: TCP port of the management API.
      aether_app_http_port:
        type: int
        default: 8070
        description: The TCP port on which the slices serve your application.
      aether_environment:
        type: str
        choices: [local, docker, kubernetes, k8s]
        default: local
        description: The kind of environment that Aether is told in C(aether.toml).
      aether_heap:
        type: str
        default: 512m
        description: The heap size of the node's JVM, such as V(512m) or V(4g).
      aether_gc:
        type: str
        choices: [zgc, g1, ZGC, G1]
        default: zgc
        description: The garbage collector of the node's JVM.
      aether_repositories:
        type: list
        elements: str
        default: []
        description:
          - Where the nodes look for the JARs of slices, in this order. C(local) is the Maven
            repository in the folder C(repository) of O(aether_data_dir). C(builtin) is the
            cluster's own repository in the members' memory. C(remote:central) and C(remote:URL) are
            remote Maven repositories.
          - When a blueprint is applied, Aether asks only the first repository.
          - By default, a new cluster gets C(local) and C(builtin), and an existing cluster keeps
            its order.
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
        description: >-
          More options for the node's JVM. In a list, each entry is one argument, even if it
          contains blanks. A string may hold several options, with quotes around a value that has
          blanks. For a value with quotes or backslashes, use a list.
      aether_config:
        type: dict
        default: {}
        description: >-
          Your own sections of C(aether.toml), such as C(database), which are merged into the
          settings of the collection. Mark a password that contains braces with C(!unsafe).
      aether_host_config:
        type: dict
        default: {}
        description: Sections of C(aether.toml) for one host. They are merged into O(aether_config).
      aether_app_access:
        type: str
        choices: [api_key, jwt, public]
        default: api_key
        description: >-
          Who may use the routes of the application that are not declared public. C(api_key)
          requires an API key, and C(jwt) a token from the issuer at C(app-http.jwks_url) in
          C(aether_config). C(public) opens the management API, too, so it is refused with
          C(aether_api_keys).
      aether_extra_env:
        type: dict
        default: {}
        description: >-
          Environment variables of the node, written to a file that only root reads. Put quotes
          around a value that YAML would read as something else, such as C(1.10) or C(yes).
      aether_user:
        type: str
        default: aether
        description: The user that the node runs as.
      aether_user_group:
        type: str
        description: >-
          The Unix group that the node runs as. The default is V(aether). If the user already exists
          and the host has no such group, it is the user's own group.
      aether_install_dir:
        type: path
        default: /opt/aether
        description: >-
          The folder for the Aether versions in C(releases/), and for the link C(current) to the one
          that runs.
      aether_config_dir:
        type: path
        default: /etc/aether
        description: The folder for the node's configuration.
      aether_data_dir:
        type: path
        default: /var/lib/aether
        description: The node's working directory.
      aether_service_name:
        type: str
        default: aether
        description: Name of the systemd service.
      aether_stop_timeout:
        type: int
        default: 15
        description: Seconds that a node may take to stop. Values below 40 are raised to 40.
      aether_firewall:
        type: bool
        default: true
        version_added: 0.15.0
        description: >-
          Close the cluster port, the gossip port and the management port to strangers, with an
          nftables table on each host. C(false) removes the table.
      aether_management_from:
        type: list
        elements: str
        default: []
        version_added: 0.15.0
        description: >-
          Further addresses and networks that may use the management port, such as C(192.0.2.7) or
          C(192.0.2.0/24).

      # How a step is done. These do not change the node's files.
      aether_graceful:
        version_added: 0.6.0
        type: bool
        default: true
        description: >-
          Take each member out of the load balancer before it stops, and put it back when it serves
          again. C(false) is for emergencies, because requests then fail.
      aether_balancer_delay:
        version_added: 0.6.0
        type: int
        default: 4
        description: >-
          Seconds to wait after a member's health check begins to fail. In that time, the load
          balancer must notice it, and open requests must end.
      aether_balancer_checks:
        version_added: 0.7.0
        type: int
        default: 5
        description: >-
          How many health checks in a row your load balancer needs before it uses a member again.
          HAProxy reports that itself if you set C(http-check send-state). With V(0), the playbooks
          do not watch the health checks.
      aether_before_member:
        version_added: 0.6.0
        type: path
        default: ""
        description: >-
          A file of tasks on the controller. They run on each host before its member changes.
      aether_after_member:
        version_added: 0.6.0
        type: path
        default: ""
        description: >-
          A file of tasks on the controller. They run on each host after its member has changed
          successfully, and before it returns to the load balancer.
      aether_ready_timeout:
        type: float
        default: 120
        description: >-
          Seconds to wait for a started node to answer, and then to become a member that is in
          sync. For the latter, the playbooks wait at least 150.
      aether_purge:
        type: bool
        default: false
        description: >-
          When a member is removed, also delete its unit, configuration and data from its host.
