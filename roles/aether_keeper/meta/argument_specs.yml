# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Save the cluster's state on the hosts of its members
    description:
      - Installs a small service on the hosts of C(aether_nodes). The service saves the cluster's state after each change, and restores it when the cluster
        has started without it.
      - The nodes are not changed.
    options:
      aether_keeper:
        type: bool
        default: true
        description: Whether the hosts save the cluster's state. V(false) stops the service.
      aether_restore:
        type: str
        default: auto
        choices: [auto, never]
        description: >-
          V(auto) restores the state when the cluster has started without it, as after a power cut, and restarts a node if the cluster needs that.
          With V(never), run C(restore_state.yml) yourself.
      aether_state_copy:
        type: str
        default: ""
        description: >-
          Where each new saved state is copied, for another site. Either the absolute path of a directory on the hosts, or a command, which runs without a
          shell and gets the path of the saved state as its last argument.
      aether_keeper_versions:
        type: int
        default: 20
        description: How many saved states each host keeps. For as many days, the last one of each day stays as well.
      aether_keeper_dir:
        type: path
        default: /var/lib/aether-state
        description: >-
          Where the saved states are on each host: a folder of its own, on a disk. Folders in C(/home), C(/root), C(/run) and C(/tmp) are refused. If you
          change it, move the saved states.
      aether_keeper_port:
        type: int
        default: 9186
        description: >-
          TCP port of the keeper. The other keepers, the exporter and C(status.yml) read numbers, dates and checksums of its saved states there, but no content.
      aether_keeper_listen:
        type: str
        default: 0.0.0.0
        description: The address where the keeper listens.
      aether_keeper_service_name:
        type: str
        default: aether-keeper
        description: Name of the keeper's systemd service, and of its user.
      aether_keeper_api_key:
        type: str
        description: >-
          The API key of the keeper; by default that of the playbooks. The role VIEWER is enough to save the state, ADMIN is needed to restore it.
          Without a key, the keeper gets the cluster's secret, from which the admin key of 1.0.0-rc4 follows.
      aether_keeper_python:
        type: path
        default: /usr/bin/python3
        description: >-
          The Python that runs the keeper: 3.9 or newer, without any library. If the default is missing or older, the Python of Ansible on that host is
          used.
      aether_keeper_packages:
        type: list
        elements: str
        default: []
        description: Has no effect, because a keeper needs no package.
