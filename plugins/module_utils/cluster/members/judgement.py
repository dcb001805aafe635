# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Are a member's answers right? The one judgement for health check, launcher, gate and reports.

A member with a seat can answer from data that is old, empty or broken, and Aether calls it healthy
(docs/product.md 5). Pure functions.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ...basics.findings import Finding
from ..data.copies import (
    BEHIND,
    COPY_DAMAGED,
    COPY_STUCK,
    LOG_STOPPED,
    Copies,
    Fault,
    Partition,
    as_findings,
)
from ..look import Look
from ..model import View
from ..quorum import majority
from ..remedies import SITE
from .ids import name_in

HANGING, DEPOSED, LEFTOVER = "hanging", "deposed", "leftover_copy"
COPY_BEHIND, NO_SEAT = "copy_behind", "no_seat"  # these pass by themselves
# These last until the process ends.
OF_COPIES = (LEFTOVER, LOG_STOPPED, COPY_DAMAGED, COPY_STUCK)
NEEDING_A_RESTART = (HANGING, DEPOSED, *OF_COPIES)

RESTART = "A restart of that member cures this."
NO_CURE = "Too few other copies are good for its restart. If that stays so, run full_restart."


def faults_of(name: str, look: Look, copies: Copies, node_id: str = "") -> list[Finding]:
    """Find why the answers of a member cannot be trusted.

    ``node_id``: the process that has its port, if its host tells that. A node that starts is
    silent, too, and one that hangs seems to be down once its queue of connections is full.
    """
    faults = ((p, fault) for p in copies.partitions for fault in _of_partition(name, p))
    standing = list(_of_standing(name, look, node_id)) or _of_seat(name, look, node_id)
    return [*standing, *as_findings(faults)]


def findings_of_data(look: Look, copies: Copies) -> list[Finding]:
    """Return the members' faults that need a restart, and then what else the partitions lack.

    A finding has a ``play`` if its member may restart now.
    """
    curable = copies.curable_members
    faults = [f for name in look.ids for f in faults_of(name, look, copies) if f.code in OF_COPIES]
    advised = [
        replace(f, remedy=RESTART, play=SITE) if f.node in curable else replace(f, remedy=NO_CURE)
        for f in faults
    ]
    return [*advised, *(each for each in copies.findings() if each.code not in OF_COPIES)]


def is_given_up(name: str, look: Look, node_id: str = "") -> bool:
    """Tell whether a majority shows the member's process as dead, so that it counts for nothing."""
    own = look.view(name)
    if not node_id and own and own.processes:
        node_id = own.processes.own

    def shows_dead(view: View) -> bool:
        known = view.processes
        if known is None:
            return False
        if node_id:
            return node_id in known.dead
        return name in map(name_in, known.dead) and name not in map(name_in, known.live)

    return _is_majority([view for view in _witnesses(name, look) if shows_dead(view)])


def _of_standing(name: str, look: Look, node_id: str) -> Iterator[Finding]:
    own = look.view(name)
    if own is None:
        return
    if own.trouble:
        still_runs = own.trouble.kind == HANGING or (node_id and own.trouble.kind == "down")
        if still_runs and is_given_up(name, look, node_id):
            problem = f"{name} does not answer, and the majority shows it as dead."
            yield Finding(HANGING, problem, node=name)
    elif is_given_up(name, look, node_id):
        problem = f"{name} answers from old data, because the majority shows it as dead."
        yield Finding(DEPOSED, problem, node=name)
    elif own.leader == name and (leader := _other_leader(name, look)):
        problem = f"{name} believes that it leads, but the majority follows {leader}."
        yield Finding(DEPOSED, problem, node=name)


def _of_seat(name: str, look: Look, node_id: str) -> Iterator[Finding]:
    """A joiner may call itself ready without a seat. It then knows no route, and answers 401."""
    witnesses = _witnesses(name, look)
    lacking = [v for v in witnesses if v.processes and node_id not in v.processes.voters]
    if node_id and _is_majority(lacking):
        yield Finding(NO_SEAT, f"{name} has no seat yet.", node=name)


def _other_leader(name: str, look: Look) -> str:
    witnesses = _witnesses(name, look)
    for leader in {view.leader for view in witnesses} - {name}:
        if leader and _is_majority([view for view in witnesses if view.leader == leader]):
            return leader
    return ""


def _witnesses(name: str, look: Look) -> list[View]:
    return [view for view in look.answering if view.id != name and view.ready]


def _is_majority(views: list[View]) -> bool:
    return bool(views) and len(views) >= majority(max(view.cluster_size for view in views))


def _of_partition(name: str, partition: Partition) -> Iterator[Fault]:
    """A member reads entities from any copy that it has, whatever its state."""
    yield from (f for f in partition.faults() if f.member == name and f.code in OF_COPIES)
    if name in partition.leftovers:
        problem = f"{name} reads from a leftover copy, which gets no new records."
        yield Fault(LEFTOVER, name, problem, remedy="")
    for copy in partition.copies:
        lags = copy.state == BEHIND and copy.offset < partition.records - 1
        if copy.member == name and lags and partition.is_of_keyspace:
            yield Fault(COPY_BEHIND, name, f"{name} reads from a copy that is behind its owner.")
