# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For aether_before_member and aether_after_member. The group load_balancers has the hosts with nginx.
- name: Update the member's line in nginx
  vars:
    members_file: /etc/nginx/aether-members.conf
    member: "{{ hostvars | pragmatica.aether.members([inventory_hostname]) | first }}"
    server: "{{ member.address }}:{{ aether_app_http_port | default(8070) }}"
    its_line: '^\s*server\s+{{ server | regex_escape }}\b'
    down: "{{ ' down' if aether_hook == 'before' or aether_action == 'stop' else '' }}"
  block:
    - name: Read the list of servers
      ansible.builtin.slurp:
        src: "{{ members_file }}"
      delegate_to: "{{ item }}"
      loop: "{{ groups.load_balancers }}"
      register: nginx_lists

    - name: Find the balancers that lack the member
      ansible.builtin.set_fact:
        nginx_lacking: >-
          {{ groups.load_balancers | zip(nginx_lists.results | map(attribute='content') | map('b64decode'))
             | rejectattr('1', 'search', its_line, multiline=true) | map('first') | list }}

    - name: Refuse a running member that nginx does not list
      ansible.builtin.fail:
        msg: "{{ members_file }} on {{ nginx_lacking | join(', ') }} has no line for {{ server }}."
      when: nginx_lacking | length > 0 and aether_action != 'start'

    - name: Add a new member
      ansible.builtin.lineinfile:
        path: "{{ members_file }}"
        line: "server {{ server }} down;"
      delegate_to: "{{ item }}"
      loop: "{{ nginx_lacking }}"

    - name: Mark the member as down or up, and keep its other parameters
      ansible.builtin.replace:
        path: "{{ members_file }}"
        regexp: '({{ its_line }}[^;]*?)(?:\s+down\b([^;]*))?;'
        replace: '\1\2{{ down }};'
      delegate_to: "{{ item }}"
      loop: "{{ groups.load_balancers }}"

- name: Reload nginx
  ansible.builtin.service:
    name: nginx
    state: reloaded
  delegate_to: "{{ item }}"
  loop: "{{ groups.load_balancers }}"
