# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Form the former cluster, unless an earlier try has
  when: lookup('pragmatica.aether._gate', 'forms_previous_cluster')
  block:
    - name: Stop the node for another try
      pragmatica.aether._aether_service:
        service: "{{ aether__service }}"
        state: stopped
      become: true
      failed_when: false  # its start says what is wrong with the host
      when: aether__try > 1

    - name: Start the former members, one at a time
      ansible.builtin.include_tasks: start_previous.yml
      loop: "{{ aether__back.steps | list }}"
      loop_control: {loop_var: aether__starting}

    - name: Check that the former cluster has its majority
      pragmatica.aether.aether_quorum_check:
        members: "{{ aether__back.connection.members }}"
        retired: "{{ aether__back.connection.retired }}"
        endpoints: "{{ aether__back.connection.endpoints | default(omit) }}"
        api: "{{ aether__back.connection.api }}"
        timeout: 25
      run_once: true
      ignore_errors: true
      register: aether__has_majority
