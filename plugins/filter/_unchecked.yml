# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _unchecked
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.2.0
  short_description: Private - the hosts, unless check_inventory.yml has checked them already
  description:
    - The playbook C(check_inventory.yml) uses it, so that its check runs only once.
  positional: hostvars
  options:
    _input:
      description: Inventory names.
      type: list
      elements: str
      required: true
    hostvars:
      description: The variable C(hostvars).
      type: dict
      required: true
