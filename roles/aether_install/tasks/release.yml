# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install Java, or create the group
  ansible.builtin.include_tasks: missing.yml
  when: aether__needs_java or aether__needs_group

- name: Create the user {{ aether_user }}
  ansible.builtin.user:
    name: "{{ aether_user }}"
    group: "{{ omit if aether__made_with_user else aether__user_group }}"
    home: "{{ aether_data_dir }}"
    shell: /usr/sbin/nologin
    system: true
    create_home: false
  when: not aether__host.user_exists

# In check mode the tasks below need a user that a new host does not have.
- name: Install the release
  when: aether__host.user_exists or not ansible_check_mode
  block:
    - name: Create the directories, and remove old releases
      pragmatica.aether._aether_service:
        service: "{{ aether_service_name }}"
        files: "{{ aether__folders + aether__missing_files }}"
        absent: "{{ aether__host.removable | map('regex_replace', '^', aether_install_dir ~ '/releases/') }}"
        report: false
      register: aether__prepared
      when: aether__lacks_folders or aether__host.removable | length > 0

    # Also if a power cut has damaged it.
    - name: Copy the JAR
      ansible.builtin.copy:
        src: "{{ aether__local_jar }}"
        dest: "{{ aether__release_dir }}/aether-node.jar"
        owner: root
        group: root
        mode: "0644"
      when: aether__lacks_jar and not ansible_check_mode
