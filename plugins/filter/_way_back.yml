# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _way_back
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - plan the rollback after a full restart has failed
  description:
    - Reads what the hosts have noted before the first stop, from C(aether__former) of each.
    - Hosts with C(aether__back_failure) have failed during the rollback, and get no step.
