# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write the certificate of the cluster's CA
  vars:
    aether__authority: "{{ hostvars | pragmatica.aether._authority(groups, aether_group | default('aether_nodes')) }}"
  block:
    - name: Check whether the file is of this CA
      ansible.builtin.lineinfile:
        path: "{{ aether_tls_trust_path }}"
        line: "{{ aether__authority.splitlines() | first }}"
        create: true
        mode: "0644"
      check_mode: true
      diff: false
      changed_when: false
      register: aether__trusted

    - name: Write the certificate of the CA
      ansible.builtin.copy:
        dest: "{{ aether_tls_trust_path }}"
        content: "{{ aether__authority }}"
        mode: "0644"
        force: "{{ 'line added' in aether__trusted.msg }}"
