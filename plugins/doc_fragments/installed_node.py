# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """The options of modules that look at a node's files and service on its host."""

    DOCUMENTATION = r"""
options:
  install_dir:
    description: Where C(releases/) and the link C(current) are.
    type: path
    default: /opt/aether
  config_dir:
    description: Where the configuration is.
    type: path
    default: /etc/aether
  data_dir:
    description: The node's working directory, whose free disk space is measured.
    type: path
    default: /var/lib/aether
  service:
    description: Name of the systemd service.
    type: str
    default: aether
"""

    PROCESS = r"""
options:
  java:
    description: The Java command.
    type: str
    default: java
  user:
    description: The user that the service runs as.
    type: str
    default: aether
  group:
    description: The group that the service runs as.
    type: str
    default: aether
"""

    NEEDS = r"""
options:
  java_version:
    description: The oldest major version of Java that the node can run on.
    type: int
    default: 25
  java_install:
    description: Whether the playbooks install Java and git on a host that lacks them.
    type: bool
    default: true
  keeper:
    description: Whether the host gets a keeper, whose files must be written, too.
    type: bool
    default: true
  keeper_service_name:
    description: Name of the keeper's systemd service.
    type: str
    default: aether-keeper
  state_dir:
    description: Where saved states of the cluster are.
    type: path
    default: /var/lib/aether-state
  backup_dir:
    description: Where the node keeps Aether's own backup. Empty if it makes none.
    type: str
    default: ""
"""

    INSPECTION = r"""
options:
  cpu_seconds:
    description:
      - Seconds for which the processors are measured. V(0) does not measure them.
      - If more than 90 % of them are in use, the measurement continues until that ends, for 15
        seconds at most. A sample of less than 2 seconds above 45 % is repeated, too. So a short
        peak does not count.
    type: float
    default: 0.0
  lock_path:
    description: The file with the cluster's lock.
    type: path
    default: /run/aether.lock
  wanted_release:
    description: Name of the Aether build that is going to be used.
    type: str
    default: ""
  keep_releases:
    description: How many Aether versions stay. The current and the wanted one always stay.
    type: int
    default: 3
  paths:
    description: Files and folders to describe, so that a playbook writes only what differs. Files
      are read completely, for their checksum.
    type: list
    elements: path
    default: []
"""

    PORTS = r"""
options:
  cluster_port:
    description: UDP port of the cluster. Gossip takes this port + 100.
    type: int
    default: 8090
  management_port:
    description: TCP port of the management API.
    type: int
    default: 8080
  app_http_port:
    description: Port of the application's HTTP.
    type: int
    default: 8070
  keeper_port:
    description: Port of the keeper, if the host gets one.
    type: int
    default: 9186
"""
