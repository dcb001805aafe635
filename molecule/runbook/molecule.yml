# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Aether's scaling runbook: add nodes, verify, scale a slice up and down, remove nodes.
platforms:
  - name: app-1
    groups: [aether_nodes]
  - name: app-2
    groups: [aether_nodes]
  - name: app-3
    groups: [aether_nodes]
  - name: app-4
    groups: [spare]
  - name: app-5
    groups: [spare]
  - name: outside
    groups: [strangers]
provisioner:
  playbooks:
    side_effect: scale_up.yml  # without a default, Molecule skips the named ones, too
  inventory:
    group_vars:
      aether_nodes:
        aether_balancer_delay: 0  # there is no load balancer
        aether_cluster_secret: a secret of the sandbox
        aether_keeper: false  # their repairs would hide what a playbook leaves broken
        aether_min_healthy_time: 1
        aether_slice_instances: 80%
        aether_yes: true
scenario:
  converge_sequence:  # the main job, which bin/test runs
    - create
    - prepare
    - converge
    - verify tests/added
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - verify tests/added
    - side_effect scale_up.yml
    - verify tests/scaled_up
    - side_effect scale_down.yml
    - verify tests/scaled_down
    - side_effect remove_nodes.yml
    - verify tests/shrunk
    - destroy
