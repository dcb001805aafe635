# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _shows_state
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.5.0
  short_description: Private - whether the state of a cluster with this API can be saved
  description:
    - The API of the runbook shows no blueprints and no thresholds, so its clusters get no keepers.
  options:
    _input:
      description: Values of C(aether_api). Each of them must show the state. V(auto) does.
      type: list
      elements: str
      required: true
