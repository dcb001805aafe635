# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# systemd refuses to start the service as long as this file is there. Role aether_roll removes it.
- name: Stop the old node and block the service
  pragmatica.aether._aether_service:
    service: "{{ aether__old_service }}"
    node_id: "{{ aether_replace }}"
    state: stopped
    enabled: false
    remove_secrets: true
    files:
      - path: "{{ aether__fence }}"
        content: "[Unit]\nAssertPathExists=!{{ aether__fence }}\n"
  vars:
    aether__fence: /etc/systemd/system/{{ aether__old_service }}.service.d/replaced.conf
  delegate_to: "{{ aether_old_host }}"
  run_once: true

# It would still write to the cluster.
- name: Stop the keeper of the old host
  pragmatica.aether._aether_service:
    service: "{{ lookup(aether__read, aether__name, host=aether_old_host, default='aether-keeper') }}"
    state: stopped
    enabled: false
    remove_secrets: true
  vars: {aether__name: aether_keeper_service_name}
  delegate_to: "{{ aether_old_host }}"
  run_once: true
