# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _watching
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.3.2
  short_description: Private - the monitoring hosts of one cluster
  description:
    - Leaves out the hosts whose own C(aether_group) names another cluster. With C(-e), that variable has the same value on every host.
    - A monitoring host that watches both sides of a blue-green pair counts for both.
  positional: hostvars, group
  options:
    _input:
      description: Names of hosts.
      type: list
      elements: str
      required: true
    hostvars:
      description: The variable C(hostvars).
      type: dict
      required: true
    group:
      description: The group of the cluster. Without it, all hosts are returned.
      type: str
      default: ""
