# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The packet filter of one node: an nftables table, and the files that load it.

admission.py says who may use which port, rules.py turns that into text, repair.py keeps the table
as it was loaded, and state.py reads what the host has. The controller's side is in
plugin_utils/firewall.

* **The filter has a unit of its own, which the node's service requires.** So the node's unit does
  not change, and no node restarts for a new filter. A node whose table cannot be loaded does not
  start. A command in the node's unit would run as root with the node's environment.
* **The system's nftables.service loads the table again** through a drop-in, because it flushes all
  tables when it starts, reloads and stops.
* **A timer starts the filter's unit, which repairs the table from the file of rules.** A playbook
  writes that file before it loads it, so no repair undoes a change. The keeper has no root.
* **The rules keep no state of connections**, so they cost little, and need no connection tracking.
"""
