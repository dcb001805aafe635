# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether the hosts are ready
  pragmatica.aether.aether_preflight:
    on_errors: report
    leaving: "{{ lookup('pragmatica.aether._variable', 'aether_leaving') }}"
    accept: "{{ lookup('pragmatica.aether._variable', 'aether_preflight_accept') }}"
    key_role: "{{ lookup('pragmatica.aether._variable', 'aether_preflight_key_role') }}"
  run_once: true
  register: aether__ready

# If they are errors, and the role goes on, the next role shows them.
- name: Show the findings
  ansible.builtin.debug:
    msg: "{{ aether__ready.msg.splitlines() }}"
  run_once: true
  when: aether__ready.ready or aether_preflight_stop | bool
  failed_when: not aether__ready.ready
