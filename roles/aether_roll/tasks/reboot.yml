# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop the member
  ansible.builtin.import_tasks: change.yml
  vars: {aether__node_state: stopped}

- name: Patch and reboot the host
  block:
    - name: Patch and reboot the host
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_reboot
        rolespec_validate: false  # check_inventory.yml has done that
      vars: {aether__node_is_stopped: true}
  always:
    - name: Start the member, also if its maintenance has failed
      ansible.builtin.import_tasks: change.yml

- name: Note that the maintenance has succeeded
  pragmatica.aether._aether_notes:
    notes: [{path: "{{ aether__maintenance_note }}", text: "{{ aether__member_step.built_at }}"}]
  when: not ansible_check_mode

- name: Gather the facts of the patched host for aether_after_member
  ansible.builtin.setup:
  failed_when: false  # the hook may need none
  when: "'after_hook' in aether__member_step.parts"
