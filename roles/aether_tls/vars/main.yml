# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
aether__proofs: "{{ ansible_play_hosts_all | map('extract', hostvars, 'aether__credentials') | select('defined') }}"
# That role writes the files of a running node itself, after it has checked the whole cluster.
aether__rolls: "{{ 'pragmatica.aether.aether_roll' in ansible_play_role_names and aether__runs_all_tags }}"
aether__runs_all_tags: "{{ 'all' in ansible_run_tags and not ansible_skip_tags }}"
