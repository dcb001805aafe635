# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a cluster gets back a lost majority, or a leader, without a full restart."""

from __future__ import annotations

from ....cluster.look import Look
from ....cluster.plan import Step, start_in_turn
from ....cluster.quorum import needed
from ....cluster.refusals import Refused, found, refuse
from ....cluster.situation import Situation, shown_only_by

# Nodes that started within so many seconds may have kept each other from forming a cluster.
SAME_START = 60
# Seconds until the members have elected a leader, also when the former one has just died.
NEW_LEADER = 25


def regain_majority(cluster: Situation) -> list[Step]:
    """Start members that are down.

    A running node is not stopped: it may have the only copy of the state, even if it shows none
    (docs/product.md 2). Only nodes that started together and did not connect have no state.
    """
    look, starts = cluster.look, cluster.want.change == "start"
    peers = min(cluster.lists.values(), key=len)
    listed = tuple(i for i in look.ids + look.retired if i in peers)
    oldest = oldest_without_leader(look)
    if oldest and starts:
        why = (
            "%s restarts: the members are connected, but have no leader. A restart of the oldest"
            " member helps."
        )
        return [Step(oldest, "restart", listed, why % oldest)]
    empty = any(m.ready and not m.has_state for m in look.members.values())
    refuse(only_copy=look.with_state if empty and not look.quorate else ())
    down = [i for i in cluster.staying if i in peers and i not in cluster.lists]
    together = started_together(look)
    stuck = [] if down else together[len(together) == len(cluster.lists) :]  # one is not stopped
    to_start = stuck or [i for i in down if i not in cluster.want.unreachable]
    running = [i for i in cluster.lists if i not in to_start]
    # A new cluster gets no leader before the lowest id runs (docs/product.md 2).
    first_is_down = min(listed, default=None) in to_start
    is_lost = not look.quorate or first_is_down and _leaderless_for_long(look)
    if starts and is_lost and to_start and len(running + to_start) >= needed(peers):
        why = "%s stops: it started together with others, and they did not connect."
        stops = [Step(i, "stop", listed, why % i) for i in stuck[:0:-1]]
        why = "%s starts: the cluster has no majority without it."
        return stops + start_in_turn(to_start, listed, running, why)
    raise Refused(*found(no_majority=look.why_not("majority")))


def oldest_without_leader(look: Look) -> str | None:
    """The oldest member, if the cluster has more members than it needs, and still no leader.

    After NEW_LEADER seconds they wait for a vote that is never sent again (docs/product.md 2). In
    a new cluster none of them shows any state.
    None if a restart could cost state: when only some of them, or only the oldest one, have it.
    """
    able = [m for m in look.members.values() if m.ready and m.has_quorum]
    is_split = len({m.has_state for m in able}) > 1 and not _has_never_formed(look)
    if is_split or len(able) <= look.needed or not _leaderless_for_long(look):
        return None
    return None if shown_only_by(look, look.oldest) else look.oldest


def started_together(look: Look) -> list[str]:
    """Nodes that did not form a cluster because they started together, the oldest first.

    Without nodes that started long before: they may have the only copy of the state.
    """
    views = [v for v in look.answering if not v.ready and not v.lifecycle]
    ages = {v.id: v.uptime for v in views if v.uptime is not None}
    recent = [i for i in ages if ages[i] - min(ages.values()) < SAME_START]
    return sorted(recent, key=ages.__getitem__, reverse=True)


def _has_never_formed(look: Look) -> bool:
    """Whether the cluster is empty, and one of the nodes that answer has never been on duty."""
    on_duty = {node for view in look.answering for node in view.lifecycle}
    return not any(view.evidence for view in look.answering) and not on_duty >= {*look.uptimes}


def _leaderless_for_long(look: Look) -> bool:
    """Whether no member names a leader, NEW_LEADER seconds after the last start."""
    led = any(v.leader or not v.has_leader for v in look.answering)
    return not led and min(look.uptimes.values(), default=0) >= NEW_LEADER
