# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Validate the options and the host
  ansible.builtin.import_tasks: check.yml

# This refuses a masked service and a folder of others, before anything is installed.
- name: Compare the files of the exporter
  pragmatica.aether._aether_service:
    service: "{{ aether_monitoring_service_name }}"
    files: "{{ aether__exporter_files }}"
    report: false
  check_mode: true
  diff: false
  vars:  # without pipelining, Ansible would write the secrets to a temporary file on the controller
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  register: aether__exporter_differs
  changed_when: false

# Before the files are written, so that a run that is interrupted comes back here.
- name: Let the exporter through the packet filters of the members  # noqa: no-handler
  pragmatica.aether._aether_firewall:
    phase: for_exporter
    groups: "{{ aether__sides }}"
  throttle: 1  # each monitoring host adds itself to the same files
  when: aether__exporter_differs.changed_files is truthy

# In check mode, the tasks below need packages and directories that a new host does not have.
- name: Show what would be installed on a new host
  ansible.builtin.debug:
    msg: Prometheus and the exporter would be installed, with alert rules in {{ aether_monitoring_rules_path }}.
  changed_when: true
  when: aether__is_unknown

- name: Install the exporter and Prometheus
  ansible.builtin.import_tasks: install.yml
  when: not aether__is_unknown
