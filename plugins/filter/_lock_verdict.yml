# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _lock_verdict
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.1.0
  short_description: Private - decide from the hosts' answers if this run has the cluster's lock
  description:
    - A run has the lock if a majority of all hosts shows this run in their answer to M(pragmatica.aether._aether_lock), and no host shows another one.
  positional: hosts, play_hosts, first, others, dead, inspected
  options:
    _input:
      description: The variable C(hostvars).
      type: dict
      required: true
    hosts:
      description: Inventory names of all hosts of the cluster.
      type: list
      elements: str
      required: true
    play_hosts:
      description: The hosts that are in the play. Each has the answer of M(pragmatica.aether._aether_lock) in C(aether__lock).
      type: list
      elements: str
      required: true
    first:
      description: The answer of the first host, if it was asked before the others. If it refused, no other host was asked.
      type: dict
      default: {}
    others:
      description: The result of a loop over the hosts that are not in the play.
      type: dict
      default: {}
    dead:
      description: Ids of members whose hosts are gone for good. They do not count.
      type: list
      elements: str
      default: []
    inspected:
      description: Private. Whether role aether_plan has asked the hosts of the play while it inspected them.
      type: bool
      default: false
