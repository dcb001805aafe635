# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What every scenario starts with; its own molecule.yml adds to it. Without prerun: it would install this collection beside the clone, in
# the user's home, and two scenarios that start together would disturb each other. bin/test and bin/quickstart make the link by which the
# clone finds itself.
prerun: false
driver:
  name: default
  options:
    managed: true
    login_cmd_template: "ssh -i {identity_file} -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null {user}@{address}"
provisioner:
  name: ansible
  env:
    ANSIBLE_COLLECTIONS_PATH: "${MOLECULE_PROJECT_DIRECTORY}/.dev/collections"
    XDG_STATE_HOME: "${MOLECULE_EPHEMERAL_DIRECTORY}/state"
  playbooks:
    create: ../shared/create.yml
    destroy: ../shared/destroy.yml
  config_options:
    defaults:
      host_key_checking: false
      forks: 10
      timeout: 120  # for ssh and sudo on a busy machine
      interpreter_python: auto_silent
      internal_poll_interval: 0.01  # the default takes processor time from the hosts
    ssh_connection:
      pipelining: true
      ssh_args: >-
        -F /dev/null -o ControlMaster=auto -o ControlPersist=60s -o UserKnownHostsFile=/dev/null
        -o ServerAliveInterval=30
  inventory:
    group_vars:
      aether_nodes:
        aether_jar: "{{ '${AETHER_SANDBOX_JAR}' or molecule_ephemeral_directory ~ '/aether-node.jar' }}"
        aether_heap: 128m
        # Only the witness of tests/scenarios is admitted. The playbooks go through ssh.
        aether_management_from: ["{{ ansible_host.rpartition('.')[0] }}.2"]
        aether_allow_overload: true  # the hosts of the sandbox share this machine's processors
verifier:
  name: testinfra
  directory: tests
