# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _watched_groups
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.8.0
  short_description: Private - the clusters that a host watches
  description:
    - The host's own cluster, and the other side of its blue-green pair, unless another monitoring host watches that.
    - The names of a pair differ in C(blue) and C(green). C(aether_nodes) may stand for C(blue).
  positional: host, group, named
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    host:
      description: The name of the monitoring host.
      type: str
      required: true
    group:
      description: Its variable C(aether_group).
      type: str
      default: ""
    named:
      description: Its variable C(aether_monitoring_groups), which replaces the search by name.
      type: list
      elements: str
      default: []
