# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For aether_before_member and aether_after_member. The group load_balancers has the hosts with nginx.
- name: Mark the member as down or up in nginx
  ansible.builtin.lineinfile:
    path: /etc/nginx/aether-members.conf
    search_string: "server {{ member_address }}:"
    line: "server {{ member_address }}:8070{{ ' down' if is_down else '' }};"
  vars:
    member_address: "{{ hostvars[inventory_hostname].ansible_host }}"
    is_down: "{{ aether_hook == 'before' or aether_action == 'stop' }}"
  delegate_to: "{{ item }}"
  loop: "{{ groups.load_balancers }}"

- name: Reload nginx
  ansible.builtin.service:
    name: nginx
    state: reloaded
  delegate_to: "{{ item }}"
  loop: "{{ groups.load_balancers }}"
