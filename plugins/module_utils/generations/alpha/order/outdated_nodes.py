# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds nodes that the cluster has given up, and that run again with their old peer list.

Their hosts were lost before a recovery or a replacement. They may have a quorum and writes of
their own, so no playbook stops them unasked.
"""

from __future__ import annotations

from ....cluster.quorum import needed
from ....cluster.situation import Lists
from .ordering import short_lists


def outdated_nodes(lists: Lists) -> list[str]:
    """``lists``: the peer list of each node that answers."""
    joined_first = short_lists(lists, frozenset[str]().union(*lists.values()))
    return [node for node in lists if node not in joined_first and _is_outdated(node, lists)]


def _is_outdated(node: str, lists: Lists) -> bool:
    """Tell whether it names a member of a cluster that has continued with other nodes.

    During a growth or a removal, the list of a node outside of the cluster names every member.
    """
    own = lists[node]
    of_named = [lists[member] for member in own if member in lists]
    return any(
        node not in peers and not peers <= own and _is_agreed(peers, lists) for peers in of_named
    )


def _is_agreed(peers: frozenset[str], lists: Lists) -> bool:
    """Tell whether a majority of these nodes answers, and all of those have this peer list."""
    theirs = [lists[member] for member in peers if member in lists]
    return len(theirs) >= needed(peers) and set(theirs) == {peers}
