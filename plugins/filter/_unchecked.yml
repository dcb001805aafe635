# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _unchecked
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the hosts, unless check_inventory.yml has checked them already
  description:
    - The playbook C(check_inventory.yml) uses it, so that its check runs only once.
