# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
aether__address: "{{ aether_address | default(ansible_host, true) | default(inventory_hostname, true) }}"
aether__kind: "{{ 'IP' if aether__address is match('([0-9.]+|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)$') else 'DNS' }}"
aether__authority: "{{ lookup('pragmatica.aether._file', aether_tls_own_ca) }}"
aether__proofs: "{{ ansible_play_hosts_all | map('extract', hostvars, 'aether__credentials') | select('defined') }}"
# That role writes the files of a running node itself, after it has checked the whole cluster.
aether__rolls: "{{ 'pragmatica.aether.aether_roll' in ansible_play_role_names and aether__runs_all_tags }}"
aether__runs_all_tags: "{{ 'all' in ansible_run_tags and not ansible_skip_tags }}"
