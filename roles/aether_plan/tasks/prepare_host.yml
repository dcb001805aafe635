# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# These tasks are slow and do not affect a running node, so all hosts of a batch do them at once.
- name: Install Aether where a node starts
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_install
    tasks_from: install.yml
  when: "'install' in aether__host_plan.parts"

- name: Prepare the host beyond the installation
  ansible.builtin.include_tasks: further_preparation.yml
  when: "'further_preparation' in aether__host_plan.parts"

# An adapter that does not fit the JAR shows here, before any node stops.
- name: Compile the admission adapter, and admit the new members
  pragmatica.aether._aether_admission:
    phase: before_steps
  run_once: true
