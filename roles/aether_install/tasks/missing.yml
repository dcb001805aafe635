# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install Java
  when: aether__needs_java
  block:
    - name: Keep the host's default Java
      ansible.builtin.include_tasks: default_java.yml
      when:
        - aether_java_install | bool
        - aether_java not in ['/bin/java', '/usr/bin/java', '/etc/alternatives/java']  # these ask for the default

    - name: Install the package {{ aether_java_package }}
      ansible.builtin.include_tasks:
        file: packages.yml
        apply: {ignore_errors: true}  # the last task of this block says what to do
      vars:
        aether__packages: ["{{ aether_java_package }}"]
      when: aether_java_install | bool

    - name: Look at the installed Java
      pragmatica.aether._aether_host_info:
      register: aether__java_now

    - name: Refuse a host without a suitable Java
      ansible.builtin.assert:
        that: aether__java_now.java_version >= aether_java_version | int or ansible_check_mode
        fail_msg: >-
          {{ inventory_hostname }} has Java {{ aether__java_now.java_version or '(none)' }}. This Aether version needs Java
          {{ aether_java_version }}. {{ aether__package_trouble ~ ' ' if aether__package_result | default({}) is failed else '' }}{{
          aether__of_command if aether_java != 'java' else aether__of_package }} [java]
        quiet: true
      vars:
        aether__of_command: >-
          aether_java is {{ aether_java }}. Set it to the path of a suitable Java, or remove it, so that the playbook looks for one.
        aether__other_package: Set aether_java_package to a package that the host can install
        aether__of_package: >-
          {{ aether__other_package if aether_java_install | bool else 'Set aether_java_install to true' }}.
          Or install Java yourself, and set aether_java to its path.

- name: Create the group {{ aether_user_group }}
  ansible.builtin.group:
    name: "{{ aether__user_group }}"
    system: true
  when: aether__needs_group
