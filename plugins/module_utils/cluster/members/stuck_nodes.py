# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds processes that have a seat, and have never become ready. Pure functions.

A node never returns from ready to joining, so such a process has not served anything.
"""

from __future__ import annotations

from ..look import Look
from ..quorum import majority
from .ids import number_of

STUCK_AFTER = 120.0  # seconds; less than a step waits, so that the next run need not wait again


def stuck_members(look: Look) -> list[str]:
    """Name the members whose process has a seat, and is still not ready."""
    voting = [view for view in look.answering if view.id in view.core_nodes]
    return [view.id for view in voting if not view.ready and look.uptimes[view.id] > STUCK_AFTER]


def are_founders_stuck(look: Look) -> bool:
    """Tell whether a new cluster has never had a majority of ready members, and has had its time.

    It does not halt, because its nodes see each other. Only founders share the number of their ids.
    """
    processes = [(view, view.processes) for view in look.answering if view.processes]
    voters = {voter for _view, known in processes for voter in known.voters}
    if len(set(map(number_of, voters))) != 1:
        return False
    unready = [view for view, known in processes if known.own in voters and not view.ready]
    youngest = min(look.uptimes[view.id] for view, known in processes if known.voters)
    return len(unready) >= majority(len(voters)) and youngest > STUCK_AFTER
