# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every role begins here. It imports the file by its path, because import_role would give the play
# the defaults of aether_install. A playbook or a role of this collection has checked already.
- name: Check the variables of a role in your own play
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/aether_install/tasks/check_settings.yml"
  when:
    - playbook_dir | realpath != (role_path ~ '/../../playbooks') | realpath
    - role_path | dirname not in ansible_parent_role_paths | default([]) | map('dirname')
