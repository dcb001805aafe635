# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: planned
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.1.0
  short_description: The hosts that have a step in the newest plan, in its order
  description:
    - Turns the plan of role C(aether_plan) into the C(hosts) of the next play, so that hosts without a step take no time.
    - Empty as long as there is no plan.
  positional: which
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    which:
      description: The number of the step of each host, from 1. V(all) means every host that was reached.
      type: raw
      default: 1
    anew:
      description: If given, no hosts unless the plan says the same about a full restart.
      type: bool
      version_added: 0.5.0
    together:
      description: >-
        V(true) gives only the founders of a new cluster, or the first two nodes of a growth, which start at the same time.
        V(false) gives only the other hosts.
      type: bool
      version_added: 0.9.0
EXAMPLES: |
  - name: Change the members, one at a time
    hosts: "{{ hostvars | default({}) | pragmatica.aether.planned }}"
    serial: 1
RETURN:
  _value:
    description: Inventory names.
    type: list
    elements: str
