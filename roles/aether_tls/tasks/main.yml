# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  ansible.builtin.import_tasks: ../../aether_install/tasks/settings.yml

- name: Check the credentials of the node
  pragmatica.aether._aether_credentials:
    state: proven
  register: aether__credentials
  ignore_errors: false  # whatever your play says: no task may follow a check that has failed

# Ansible does not tell a role whether a condition or a tag will skip a later one.
- name: Leave the credentials of a running node to aether_roll
  ansible.builtin.debug:
    msg: >-
      aether_tls writes nothing on {{ inventory_hostname }}: its node runs, and this play lists
      aether_roll, which writes the credentials when it restarts the node. If you skip that role,
      run aether_tls in a play without it.
  when: aether__credentials is reachable and aether__credentials.runs and aether__rolls

- name: Write the credentials
  ignore_errors: false
  block:
    - name: Write the credentials for the node's next start
      ansible.builtin.include_tasks: write.yml
      when:
        - aether__credentials is reachable  # the play may ignore such a host
        - not (aether__credentials.runs and aether__rolls)
