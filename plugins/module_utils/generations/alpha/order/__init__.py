# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides in which order members restart, join and stop.

These are pure functions of what the members have said. Begin with changes.py.

Decisions:

* The order comes from rules. A step may come next if every member keeps its quorum, no partition
  can split the cluster for good, and the leader cannot spoil the sync of a joining node. So an
  interrupted change is only another starting point. A member that is out of sync goes first,
  because one that restarts beside it may take its state (docs/product.md 2).
* A new host with an old id must not be cut off (new_address.py). The others restart before it
  starts. Three members cannot, so one restarts directly afterwards, and the slow parts of both
  steps become steps of their own (run/urgent_restart.py).
"""
