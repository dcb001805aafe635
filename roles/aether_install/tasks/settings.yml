# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every role begins here. It imports the file by its path, because import_role would give the play
# the defaults of aether_install. A playbook or a role of this collection has checked already.
- name: Check the variables of the role
  pragmatica.aether._aether_role_check:
  register: aether__checked
  ignore_errors: false  # whatever your play says
  when:
    - playbook_dir | realpath != (role_path ~ '/../../playbooks') | realpath
    - role_path | dirname not in ansible_parent_role_paths | default([]) | map('dirname')

- name: Gather and set the facts that the variables need
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/aether_install/tasks/facts.yml"
  when: aether__checked.needs_facts | default(false)
