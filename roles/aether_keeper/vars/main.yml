# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
aether__keeper_all: "{{ hostvars | pragmatica.aether.members(groups[aether_group | default('aether_nodes')]) }}"
aether__earlier: "{{ hostvars | pragmatica.aether._results_of(inventory_hostname) }}"
aether__has_state_work: "{{ aether__earlier.may_lack_state or aether__copied }}"
aether__copied: "{{ aether__earlier.full_restart | length > 0 or aether__earlier.brings_state }}"
aether__keeper_fails: "{{ not aether__kept.start.listening | default(true) }}"
# A member that a play has just removed is still in the inventory.
aether__keeper_ids: "{{ aether__earlier.plan.members or aether__keeper_all | map(attribute='id') }}"
aether__keeper_members: "{{ aether__keeper_all | selectattr('id', 'in', aether__keeper_ids) }}"
