# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Renew the certificate of one node
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Issue the certificate
      ansible.builtin.include_tasks: tasks/issue.yml
      loop: [n2]
