# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _uses_facts
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - whether variables of a host use its facts
  description:
    - The playbook C(check_inventory.yml) uses it to gather facts only where the inventory needs them, also if a cache has them.
