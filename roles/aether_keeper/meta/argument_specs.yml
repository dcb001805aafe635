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
        description: >-
          Run a keeper on each member's host. This service saves the cluster's state, and restores
          it. V(false) stops the service.
      aether_restore:
        type: str
        default: auto
        choices: [auto, never]
        description: >-
          With V(auto), the keepers restore the state when the cluster has started without it, as
          after a power cut. With V(never), you run C(restore_state) yourself.
      aether_state_copy:
        type: str
        default: ""
        description: >-
          Where to copy each new saved state, for an off-site backup. Give either the absolute path
          of a directory on the hosts, or a command. The command runs without a shell, and gets the
          path of the saved state as its last argument.
      aether_keeper_versions:
        type: int
        default: 20
        description: >-
          How many of the newest saved states each host keeps. It also keeps the last state of each
          day, for the same number of days.
      aether_keeper_dir:
        type: path
        default: /var/lib/aether-state
        description: >-
          The folder for the saved states on each host. It must be on a disk, and hold nothing else.
          Folders in C(/home), C(/root), C(/run) and C(/tmp) are refused. If you change it, move the
          existing states yourself.
      aether_keeper_port:
        type: int
        default: 9186
        description: >-
          The keeper's TCP port, for the load balancer's health check and for the other keepers. It
          never shows the content of a saved state.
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
          The API key that the keeper sends. The default is C(aether_api_key), and without that the
          key that the playbooks send. Restoring the state needs the role ADMIN.
      aether_keeper_python:
        type: path
        default: /usr/bin/python3
        description: >-
          The Python that runs the keeper. It must be 3.9 or newer, and needs no library. If the
          default is missing or older, the keeper uses the Python that Ansible uses on that host.
