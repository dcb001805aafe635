# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What a plan shares with the plays that form a cluster anew. Keep it short: Ansible parses it for each task and host.
# On each host, until the state is restored: a copy of it, and its name once the node is stopped.
aether__copy: "{{ aether_keeper_dir | default('/var/lib/aether-state') }}/full-restart"
# The nodes still run with the former TLS setting.
aether__tls_before: "{{ lookup('pragmatica.aether._variable', 'aether_tls_before', default='') }}"
aether__endpoints: "{{ aether__former_endpoints if aether__tls_before is boolean else omit }}"
aether__former_endpoints: "{{ aether__nodes | map(attribute='endpoint') | map('regex_replace', '=https?:', aether__scheme) }}"
aether__scheme: "={{ 'https' if aether__tls_before else 'http' }}:"
aether__nodes: "{{ hostvars | pragmatica.aether.members(groups[aether_group | default('aether_nodes')]) }}"
