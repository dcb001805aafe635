# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _results_of
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - what earlier plays of this run have found out about a host
  description:
    - For roles that come after C(aether_plan) and C(aether_lock). Without these, everything is empty.
