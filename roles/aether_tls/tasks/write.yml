# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# With any_errors_fatal instead, a serial play would continue after an unreachable host.
- name: Stop if the credentials of another host are refused
  ansible.builtin.fail:
    msg: "No credentials were written, because those of another host are refused. [configuration]"
  when: aether__proofs | selectattr('refused', 'defined') | length > 0

- name: Note that the next role must look at the host again
  ansible.builtin.set_fact:
    aether__checked: {}

- name: Write the secret and the API keys of the node
  pragmatica.aether._aether_credentials:
    state: written
    group: "{{ aether__credentials.group }}"
