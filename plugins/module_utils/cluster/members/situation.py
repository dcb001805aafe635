# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One look at the members, and what follows from it for what the operator wants."""

from __future__ import annotations

from ..look import Look
from .plan import Observed, Want
from .seats import Seats


class Situation:
    """``lists``: the peer list of each member that answers.

    ``connected``: all nodes that any member is connected to. ``not_in_inventory``: all nodes that
    only peer lists have. ``staying``: the members after the change. ``left_out``: members on
    unreachable hosts; only ``start`` continues without them.
    """

    def __init__(self, look: Look, want: Want, observed: Observed):
        self.look = look
        self.want = want
        self.observed = observed
        self.seats = Seats(look)
        self.lists = look.peer_lists
        self.connected = frozenset[str]().union(*(view.peers for view in look.answering))
        self.not_in_inventory = look.in_peer_lists.difference(look.ids)
        self.staying = tuple(name for name in look.ids if name not in want.remove)
        down = [name for name in observed.unreachable if name not in self.lists]
        self.left_out = down if want.change == "start" and self.lists else []
