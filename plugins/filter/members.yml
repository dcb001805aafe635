# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: members
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.1.0
  short_description: The members a cluster should have, from inventory variables
  description:
    - Reads C(aether_node_id), C(aether_address), C(aether_cluster_port) and C(aether_management_port) of each host, with the collection's
      defaults. It needs no gathered facts.
    - Fails with all mistakes at once, such as an id that two hosts share.
  positional: hosts
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    hosts:
      description: Inventory names, in the order of the result.
      type: list
      elements: str
      required: true
EXAMPLES: |
  endpoints: "{{ hostvars | pragmatica.aether.members(groups['aether_nodes']) | map(attribute='endpoint') | list }}"
RETURN:
  _value:
    description: One dictionary per host with C(id), C(host), C(address), C(cluster_port), C(management_port), C(endpoint), C(peer) and
      C(socket), the peer without its id.
    type: list
    elements: dict
