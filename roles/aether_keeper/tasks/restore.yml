# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Restores the state that _aether_choice has chosen, from the host that has it. Newer changes in
# the cluster are kept.
- name: Restore the newest saved state
  run_once: true
  block:
    - name: Restore the state and wait until every slice is active
      pragmatica.aether.aether_state:
        path: "{{ aether__choice.path }}"
        keep_newer: true
        since: "{{ aether__down_since | default(0) }}"
        overrides: "{{ lookup('pragmatica.aether._variable', 'aether_overrides') }}"
        timeout: "{{ lookup('pragmatica.aether._variable', 'aether_restore_timeout') }}"
        allow_starting: "{{ lookup('pragmatica.aether._variable', 'aether_allow_starting') }}"
      environment:
        PYTHONPATH: /opt/{{ aether_keeper_service_name }}  # reads TOML before Python 3.11
      become: true
      delegate_to: "{{ aether__choice.host }}"
      register: aether__restored

    - name: Show the outcome
      ansible.builtin.debug:
        msg: "{{ (aether__choice.host ~ ': ' ~ aether__restored.msg).splitlines() }}"
