# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Install a verified Aether version beside the earlier ones
    description:
      - A running node is not affected. After a crash it starts the same version again.
      - Role C(aether_roll) moves the link C(current) when it starts or restarts the node.
    options:
      aether_jar: &jar
        type: str
        default: ""
        description: >-
          The path of C(aether-node.jar) on the controller. The playbooks copy it to the hosts.
      aether_jar_url: &jar_url
        type: str
        default: ""
        description: >-
          A URL from which the controller downloads the Aether JAR. Use it instead of O(aether_jar).
          The hosts need no internet access.
      aether_jar_sha256: &jar_sha256
        type: str
        default: ""
        description: The SHA-256 checksum of the Aether JAR. It is required with O(aether_jar_url).
      aether_download_dir: &download_dir
        type: str
        default: "~/.cache/pragmatica.aether"
        description: The folder in which the controller keeps downloaded JARs.
      aether_keep_releases:
        type: int
        default: 3
        description: >-
          How many Aether versions to keep on each host. The running version and the one in the
          inventory are always kept.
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
      aether_package_timeout:
        type: int
        default: 600
        version_added: 0.8.0
        description: Seconds to wait for the installation of a package, such as Java or Prometheus.
      # Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
      aether_java:
        type: str
        default: java
        description: >-
          The Java command on the host, or its absolute path. If V(java) is missing or too old, a newer one in C(/usr/lib/jvm), C(/opt) or another usual
          folder is used.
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
  verify:
    short_description: Verify the JAR on the controller
    description:
      - For playbooks that refuse a wrong JAR before they begin. No host is changed. Sets C(aether__wanted_release) to the name of its folder in C(releases/).
    options:
      aether_jar: *jar
      aether_jar_url: *jar_url
      aether_jar_sha256: *jar_sha256
      aether_download_dir: *download_dir
