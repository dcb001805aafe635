# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Continue only with the cluster's lock
  when: aether__lock_wanted
  become: true
  ignore_unreachable: true
  block:
    - name: Count the hosts that hold the lock
      ansible.builtin.set_fact:
        aether__lock_verdict: "{{ hostvars | pragmatica.aether._lock_verdict(*aether__lock_answers) }}"
      run_once: true

    - name: Return the lock, and refuse while another run changes the cluster
      ansible.builtin.include_tasks: refuse.yml
      when: not aether__lock_verdict.inside
