# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Check whether hosts are ready for a cluster
    description:
      - Checks each host and the network between the hosts, and shows all findings in one list. Changes nothing, and works the same in check mode.
      - Options of the product's configuration have no type here, so that wrong values become findings, too.
    options:
      aether_profile:
        type: str
        default: ""
        description:
          - The row of the runbook's sizing table that hosts must have at least, C(development), C(small), C(medium) or C(large).
          - If empty, the default for the number of nodes counts, and hosts that are too small are only a warning.
      aether_disk_mb:
        type: int
        default: 1024
        description: MB that must be free for Aether and its data.
      aether_cluster_protocol:
        type: str
        default: quic
        choices: [quic, tcp]
        description: The protocol between the nodes. C(tcp) is for Aether versions before QUIC.
      aether_preflight_accept:
        type: list
        elements: str
        default: []
        description: Codes of errors that are warnings instead.
      aether_preflight_wait:
        type: float
        default: 3
        description: Seconds to wait for answers of other hosts.
      aether_preflight_listen:
        type: float
        default: 60
        description: Seconds after which a host stops listening by itself.
      aether_preflight_stop:
        type: bool
        default: true
        description: Whether errors end the play.
      aether_preflight_key_role:
        type: str
        default: OPERATOR
        choices: [VIEWER, OPERATOR, ADMIN]
        description: >-
          The role that C(aether_api_key) needs: V(OPERATOR) to change members and to scale, V(ADMIN) to apply blueprints. The running nodes are asked
          whether the key has this role. V(VIEWER) checks no key.
      aether_api:
        type: str
        default: auto
        choices: [auto, v1, runbook, rc4]
        description: The dialect of the management API.
      aether_leaving:
        type: list
        elements: str
        default: []
        description: Ids of members that leave the cluster, and are not counted.
      # Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
      aether_allow_even:
        type: bool
        default: false
        description: Allow peer lists with an even number of nodes.
      aether_node_id:
        type: raw
        description: The id of the node, by default the inventory name.
      aether_cluster_port:
        type: raw
        default: 8090
        description: UDP port of the cluster. Gossip takes this port + 100.
      aether_management_port:
        type: raw
        default: 8080
        description: TCP port of the management API.
      aether_app_http_port:
        type: raw
        default: 8070
        description: TCP port of the slices.
      aether_environment:
        type: raw
        default: local
        description: The environment named in C(aether.toml).
      aether_heap:
        type: raw
        default: 512m
        description: Heap of the JVM.
      aether_gc:
        type: raw
        default: zgc
        description: Garbage collector.
      aether_java:
        type: str
        default: java
        description: >-
          The Java command on the host, or its absolute path. If V(java) is missing or too old, a newer one in C(/usr/lib/jvm), C(/opt) or another usual
          folder is used.
      aether_java_version:
        type: int
        default: 25
        description: The lowest major version of Java that Aether runs on.
      aether_java_install:
        type: bool
        default: true
        description: Whether to install O(aether_java_package) if Java is missing or too old.
      aether_java_package:
        type: str
        default: openjdk-25-jre-headless
        description: The package with Java. Where it has another name on Red Hat and SUSE, that one is installed.
      aether_jar:
        type: str
        default: ""
        description: Path of C(aether-node.jar) on the controller.
      aether_jar_url:
        type: str
        default: ""
        description: Where the controller downloads the JAR, instead of O(aether_jar). The hosts need no internet access.
      aether_jar_sha256:
        type: str
        default: ""
        description: Checksum of the JAR. Required with O(aether_jar_url).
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
      # End of the generated part.
