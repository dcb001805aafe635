# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# plugins/plugin_utils/run/host_plan.py has the fields, and the order of the parts.
aether__host_plan: "{{ aether__for_host.host_plan }}"
# Only a refusal needs this, and on busy processors it takes 15 s.
aether__seconds_of_load: "{{ 0 if aether_change == 'full_restart' or aether_allow_overload | bool else 0.5 }}"
# In a user's play, the Batch of plugins/plugin_utils/run/batch.py.
aether__own_play: {}
aether__change: "{{ aether__own_play.wanted.change | default(aether_change) }}"
aether__group: "{{ aether_group | default('aether_nodes') }}"
aether__members: "{{ hostvars | pragmatica.aether.members(groups[aether__group]) }}"
aether__old_service: "{{ lookup(aether__read, 'aether_service_name', host=aether_old_host, default='aether') }}"
aether__read: pragmatica.aether._variable
aether__changes_tls: "{{ lookup('pragmatica.aether._variable', 'aether_tls_before', default='') is boolean }}"
