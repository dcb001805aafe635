# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _uninstall_plan
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.5.0
  short_description: Private - what is removed from which host
  description:
    - Reads what M(pragmatica.aether._aether_uninstall) has found in check mode, from the variable C(aether__installed) of each host.
  positional: groups, group, play_hosts, cluster, dead
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    groups:
      description: The variable C(groups).
      type: dict
      required: true
    group:
      description: The inventory group of the cluster.
      type: str
      required: true
    play_hosts:
      description: The variable C(ansible_play_hosts_all).
      type: list
      elements: str
      required: true
    cluster:
      description: The name of the cluster.
      type: str
      required: true
    dead:
      description: Ids of members that are gone for good, with commas between them.
      type: str
      default: ""
