# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _wrong_old_host
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.2.0
  short_description: Private - why a host is not the old host of a member that is replaced
  description:
    - Compares the node on a host with the member to replace and with the other members of the cluster, before the node is stopped.
  positional: groups, group, host, replaced, facts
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
    host:
      description: The inventory name of the old host.
      type: str
      required: true
    replaced:
      description: The id of the member to replace.
      type: str
      required: true
    facts:
      description: What M(pragmatica.aether._aether_host_info) returned for the old host.
      type: dict
      required: true
