# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Changes nothing on the host. Without a JAR in the inventory, the hosts have the release already.
- name: Verify the JAR on the controller
  ansible.builtin.import_tasks: verify.yml
  when: aether__brings_jar and not aether__is_verified | default(false)

- name: Look at the host
  pragmatica.aether.aether_host_info:
    cpu_seconds: "{{ aether__cpu_seconds | default(omit) }}"
    wanted_release: "{{ aether__wanted_release | default(omit) }}"
    paths: "{{ [aether__release_dir ~ '/aether-node.jar'] if aether__wanted_release is defined else [] }}"
  register: aether__host
