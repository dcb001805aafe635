# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _uses_facts
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.2.0
  short_description: Private - whether variables of a host use its facts
  description:
    - The playbook C(check_inventory.yml) uses it to gather facts only where the inventory needs them, also if a cache has them.
  positional: hostvars, change
  options:
    _input:
      description: The inventory name of the host.
      type: str
      required: true
    hostvars:
      description: The variable C(hostvars).
      type: dict
      required: true
    change:
      description: Whether all variables of the node are needed, or only those that lead to the members.
      type: bool
      required: true
