# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Before a change of members: the keepers know those that are members now. A host without a keeper gets it at the end.
- name: Update the keeper
  when: aether__keeper_wanted and aether__earlier.may_have_keeper
  vars:
    aether__keeper_ids: "{{ aether__keeper_all | map(attribute='id') | reject('in', aether__earlier.plan.new) }}"
  pragmatica.aether.aether_service:
    service: "{{ aether_keeper_service_name }}"
    files: "{{ aether__keeper_files }}"
    state: started
    restart_on_change: true  # by itself it may restart only after the first member has stopped
    management_port: "{{ aether_keeper_port }}"
    timeout: 10
    settle: 0
