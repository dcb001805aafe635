# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _shows_state
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - whether the state of a cluster with this API can be saved
  description:
    - The API of the runbook shows no blueprints and no thresholds, so its clusters get no keepers.
