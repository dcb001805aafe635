# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the hooks and the maintenance tasks
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_hooks
    tasks_from: check_hook_files.yml
  vars:
    aether__hook_files: "{{ aether__host_plan.hook_files }}"
  when: aether__host_plan.hook_files | length > 0 and aether__host.active is defined

- name: Find out what the maintenance needs
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_reboot
    tasks_from: plan.yml
  when: aether__reboots | default(false) and aether__host.active is defined

# The plan refuses to remove a key that one of them uses.
- name: Read the API keys of the exporters
  ansible.builtin.slurp:
    src: "{{ lookup(aether__read, 'aether_monitoring_config_dir', host=aether__item, default=aether__usual) }}/secrets.env"
  vars: {aether__usual: /etc/aether-monitoring}
  delegate_to: "{{ aether__item }}"
  loop: "{{ aether__host_plan.exporters or [inventory_hostname] }}"  # the result of an empty loop has a deprecated value
  loop_control: {loop_var: aether__item}
  when: aether__item in aether__host_plan.exporters
  run_once: true
  register: aether__exporter_secrets
  no_log: true
  failed_when: false  # it may not be installed yet
  ignore_errors: true
  ignore_unreachable: true
