# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Take the member out of the load balancer
  when: aether__marks
  block:
    - name: Mark the member for maintenance
      ansible.builtin.file:
        path: "{{ aether__mark }}"
        state: touch
        mode: "0644"

    - name: Wait until the load balancer has noticed
      ansible.builtin.wait_for:
        timeout: "{{ aether_balancer_delay }}"
