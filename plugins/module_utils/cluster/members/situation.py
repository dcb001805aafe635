# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One look at the members, and what follows from it for what the operator wants."""

from __future__ import annotations

from collections.abc import Mapping

from ..look import Look
from .plan import Want

Lists = Mapping[str, frozenset[str]]


class Situation:
    """``lists``: the peer list of each member that answers; ``running``: only of those in sync.

    ``connected``: all nodes that any member is connected to. ``not_in_inventory``: all nodes that
    only peer lists have. ``peers``: the wanted peer list. ``left_out``: members on unreachable
    hosts; only ``start`` continues without them. ``restarted``: by an earlier run of this restart.
    """

    def __init__(self, look: Look, want: Want):
        self.look, self.want = look, want
        self.lists: Lists = look.peer_lists
        self.connected = frozenset[str]().union(*(v.peers for v in look.answering))
        self.not_in_inventory = look.in_peer_lists - look.listed
        self.running = {i: p for i, p in self.lists.items() if i not in look.out_of_sync}
        self.staying = tuple(i for i in look.ids if i not in want.remove)
        self.peers = (look.ids if want.keep_lists else self.staying) + look.retired
        ages = {view.id: view.uptime for view in look.answering if view.uptime is not None}
        started = [i for i in ages if ages[i] < want.restarted_within]
        self.restarted = [i for i in started if i not in want.unmaintained]
        down = [i for i in want.unreachable if i not in self.lists]
        self.left_out = down if want.change == "start" and self.lists else []


def shown_only_by(look: Look, node: str) -> list[str]:
    """Blueprints, thresholds and other state that no other node shows."""
    shown = {v.id: {what for what, _value in v.evidence} for v in look.answering}
    return sorted(shown.pop(node) - set().union(*shown.values()))
