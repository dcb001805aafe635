# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Scale a slice up
  ansible.builtin.import_playbook: ../../playbooks/scale_slices.yml
  vars:
    aether_artifact: com.example:cart:1.0.0
    aether_instances: 3

- name: Scale another one down
  ansible.builtin.import_playbook: ../../playbooks/scale_slices.yml
  vars:
    aether_artifact: com.example:checkout:1.0.0
    aether_instances: 1

- name: Show the slices
  ansible.builtin.import_playbook: ../../playbooks/slices.yml
