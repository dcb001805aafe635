# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Check whether hosts are ready for a cluster
    description:
      - Checks each host and the network between the hosts, and shows all findings in one list. Changes nothing, and works the same in check mode.
      - Options of Aether's configuration have no type here, so that wrong values become findings, too.
    options:
      aether_profile:
        type: str
        default: ""
        description:
          - The smallest size that the hosts must have, from the sizing table of Aether's scaling
            runbook. It is C(development), C(small), C(medium) or C(large).
          - By default, the size follows from the number of nodes, and a host that is too small only
            causes a warning.
      aether_disk_mb:
        type: int
        default: 1024
        description: The free disk space in MB that a host needs for Aether and its data.
      aether_preflight_accept:
        type: list
        elements: str
        default: []
        description: >-
          Codes of preflight errors that you want treated as warnings. That includes the checks of a
          new heap or port before a restart.
      aether_preflight_wait:
        type: float
        default: 3
        description: Seconds that the network check waits for answers from the other hosts.
      aether_preflight_listen:
        type: float
        default: 60
        description: >-
          For the network check, each host listens on its node's ports. It stops by itself after
          this many seconds.
      aether_preflight_stop:
        type: bool
        default: true
        description: End the play if the checks find an error.
      aether_preflight_key_role:
        type: str
        default: OPERATOR
        choices: [VIEWER, OPERATOR, ADMIN]
        description: >-
          The role that the API key of the playbooks must have. With C(VIEWER), the key is not
          checked.
      aether_api:
        type: str
        default: auto
        choices: [auto, rc4]
        description: The management API of the nodes. Both values stand for that of 1.0.0-rc4.
      aether_leaving:
        type: list
        elements: str
        default: []
        description: >-
          The ids of members that are about to leave the cluster. The checks do not count them.
      # Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
      aether_node_id:
        type: raw
        description: The id of this host's node. The default is the host's name in the inventory.
      aether_cluster_port:
        type: raw
        default: 8090
        description: >-
          The UDP port on which the nodes talk to each other. They also use this port + 100, to
          detect failed members (gossip).
      aether_management_port:
        type: raw
        default: 8080
        description: TCP port of the management API.
      aether_app_http_port:
        type: raw
        default: 8070
        description: The TCP port on which the slices serve your application.
      aether_environment:
        type: raw
        default: local
        description: The kind of environment that Aether is told in C(aether.toml).
      aether_heap:
        type: raw
        default: 512m
        description: The heap size of the node's JVM, such as V(512m) or V(4g).
      aether_gc:
        type: raw
        default: zgc
        description: The garbage collector of the node's JVM.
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
        description: Install O(aether_java_package) if Java is missing or too old, and C(git) if it is missing.
      aether_java_package:
        type: str
        default: openjdk-25-jre-headless
        description: >-
          The package that provides Java. On Red Hat and SUSE, the playbooks translate it to the
          name that it has there.
      aether_jar:
        type: str
        default: ""
        description: >-
          The path of C(aether-node.jar) on the controller. The playbooks copy it to the hosts.
      aether_jar_url:
        type: str
        default: ""
        description: >-
          A URL from which the controller downloads the Aether JAR. Use it instead of O(aether_jar).
          The hosts need no internet access.
      aether_jar_sha256:
        type: str
        default: ""
        description: The SHA-256 checksum of the Aether JAR. It is required with O(aether_jar_url).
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
      # End of the generated part.
