# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Removed. This play fails, and says what replaces it.
- name: Refuse a playbook of an earlier release
  hosts: localhost
  strategy: linear
  any_errors_fatal: false
  timeout: 0
  gather_facts: false
  tasks:
    - name: Refuse a playbook of an earlier release
      ansible.builtin.fail:
        msg: The playbook remove_plan is gone. To see the plan, run remove_node with --check. No changes were made. [former_name]
