# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _watching
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the monitoring hosts of one cluster
  description:
    - Leaves out the hosts whose own C(aether_group) names another cluster. With C(-e), that variable has the same value on every host.
    - A monitoring host that watches both sides of a blue-green pair counts for both.
