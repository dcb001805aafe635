# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Leaves a stale entry on a simulated node."""

from __future__ import annotations


def leave_stale_entry(cluster, name):
    """Move one of four instances, and return the member that keeps its entry."""
    member = cluster.hosts(name)[-1]
    cluster.post("n1", f"/api/node/drain/{member}", {})
    cluster.wait(lambda: len(cluster.hosts(name)) == 5, "the instance to move")
    cluster.wait(lambda: not cluster.get(member, "/api/node/slices"), "the stale entry")
    cluster.post("n1", f"/api/node/activate/{member}", {})
    return member
