# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: machines
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.1.0
  short_description: For older playbooks - size and load of the members' hosts
  description:
    - What M(pragmatica.aether.aether_host_info), registered as C(aether__host), has measured on each host.
    - The modules of the collection find this by themselves. New playbooks do not need this filter.
  positional: hosts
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
EXAMPLES: |
  machines: "{{ hostvars | pragmatica.aether.machines(groups['aether_nodes']) }}"
RETURN:
  _value:
    description: C(node), C(cores), C(memory_mb), C(available_mb), C(load) and C(disk_mb) of each host.
    type: list
    elements: dict
