# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: preflight_hosts
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.1.0
  short_description: For older playbooks - what role aether_preflight has found on the hosts
  description:
    - What role C(aether_preflight) has registered on each host, for M(pragmatica.aether.aether_preflight).
    - The modules of the collection find this by themselves. New playbooks do not need this filter.
  positional: hosts, play_hosts
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    hosts:
      description: Inventory names of the cluster's hosts.
      type: list
      elements: str
      required: true
    play_hosts:
      description: The hosts of the play, C(ansible_play_hosts_all).
      type: list
      elements: str
      required: true
EXAMPLES: |
  hosts: "{{ hostvars | pragmatica.aether.preflight_hosts(groups['aether_nodes'], ansible_play_hosts_all) }}"
RETURN:
  _value:
    description: One dictionary per host.
    type: list
    elements: dict
