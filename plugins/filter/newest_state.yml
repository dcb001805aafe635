# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: newest_state
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.2.0
  short_description: The saved state with the highest number, by the names of the keepers' folders
  description:
    - Chooses by the number of a saved state, which all keepers share. Dates count only between equal numbers.
    - A number that a majority of hosts cannot have had does not count. One host may have saved alone.
    - The names do not tell whether a cluster has started empty, or who its members were. The playbook C(restore_state) knows both, so prefer it.
    - Empty if no host has a saved state.
  positional: most, members
  options:
    _input:
      description: For each host the paths of the saved states there.
      type: dict
      required: true
    most:
      description: Whether a majority of these hosts must have a saved state. A state on one host may be from another cluster.
      type: bool
      default: false
    members:
      description: How many hosts the cluster has, with those that do not answer. By default those in the input.
      type: int
      default: 0
EXAMPLES: |
  - name: Show the newest saved state
    ansible.builtin.debug:
      msg: "{{ {'n1': ['/var/lib/aether-state/aether-20261217T182016Z-12']} | pragmatica.aether.newest_state }}"
RETURN:
  _value:
    description: C(host), C(path), C(number) and date (C(at)) of the saved state, and the C(hosts) that have any.
    type: dict
