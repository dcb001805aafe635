# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: retired
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.1.0
  short_description: For older playbooks - ids of removed nodes that stay in the peer lists
  description:
    - Ids of the hosts in the group C(aether_retired).
    - The modules of the collection find this by themselves. New playbooks do not need this filter.
  positional: groups
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    groups:
      description: The variable C(groups).
      type: dict
      required: true
EXAMPLES: |
  retired: "{{ hostvars | pragmatica.aether.retired(groups) }}"
RETURN:
  _value:
    description: Ids of nodes.
    type: list
    elements: str
