# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter.

Decisions:

* The exporter takes the members from their peer lists (roster.py), so no playbook has to reach the
  monitoring host. Aether shows no addresses: most keepers name those of new members (addresses.py),
  and until then the other members' connections count. The lock names the members that a run
  removes, because one may stop before any list has changed.
* The label cluster follows the traffic (traffic.py). One exporter asks both sides, and exports the
  members of the one that serves. So no rule needs to know of standby, not even a user's.
"""
