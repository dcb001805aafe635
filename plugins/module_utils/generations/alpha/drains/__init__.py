# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Moves the slices off a member, and makes the room for that.

Begin with drain.py for aether_drain, and with eviction.py for the drain of a graceful step.

Decisions:

* One function makes room (room.py), and one loop follows a drain
  (alpha/instances/drain_progress.py). The strict policy of aether_drain demands that all members
  show the node empty. The best-effort policy asks only the node, so that a stale entry cannot hold
  up a change.
* A graceful removal makes its room before the first step (removal_room.py), because a safe unload
  can need free members, and the last step has none. If that fails, the removal continues, because
  it would be no safer without drains. A member that leaves is drained only if a route depends on
  that: it loses its address, so the playbook must plan again. The emptiest member restarts first,
  so an instance mostly moves once.
"""
