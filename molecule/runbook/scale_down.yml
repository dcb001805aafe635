# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: List five members
  ansible.builtin.import_playbook: five_members.yml

- name: Scale the slice down
  ansible.builtin.import_playbook: ../../playbooks/scale_slices.yml
  vars:
    aether_artifact: org.example:cart:1.0.0
    aether_instances: 3  # Aether's minimum
