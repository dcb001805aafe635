# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The document about a cluster that aether_info returns, and that expressions ask."""

from __future__ import annotations

from collections.abc import Sequence

from ...api.deadlines import leave
from ...api.minting import by_hand, times_of
from ...basics.errors import Data
from ...cluster.applications.placement import unsettled
from ...cluster.load.member_load import Load, rounded
from ...cluster.look import Look
from ...cluster.report import short
from ..measuring import SHORT_WINDOW, measure
from ..session import Session, cluster_data
from ..via_leader import ask_each, ask_members

SUBSETS = (
    *("members", "lifecycle", "slices", "blueprints", "metrics", "thresholds", "alerts"),
    *("certificate", "events", "deployments"),
)


def gather(session: Session, look: Look, wanted: Sequence[str]) -> tuple[Data, list[str]]:
    """(the document, sentences about parts that could not be read and are null)."""
    states = sorted(look.layout.states.items())
    known = {
        "members": cluster_data(look)["members"],
        "lifecycle": [{"node": n, "state": s} for n, s in states] if look.reliable else None,
        "slices": _slices(look) if look.reliable else None,
    }
    answers, troubles = _ask(session, look, [subset for subset in wanted if subset not in known])
    document: Data = {
        "api": session.dialect.NAME,
        "leader": look.leader,
        "ids": list(look.ids),
        "majority": look.holds("majority"),
        "complete": look.holds("complete"),
        "settled": not unsettled(look),
        "can_lose": look.can_lose,
        **{subset: known.get(subset, answers.get(subset)) for subset in wanted},
    }
    if "certificate" in wanted:
        files = session.client.own_files
        document["own_certificates"] = [{"file": f, **by_hand(times_of(f))} for f in files]
    return document, troubles


def _ask(session: Session, look: Look, subsets: Sequence[str]) -> tuple[Data, list[str]]:
    """Ask each member for its certificate and its load, and one member for all other parts."""
    answering = [view.id for view in look.answering]
    if not answering:
        return {}, [f"No member answers, so {subset} could not be read." for subset in subsets]
    tells = session.dialect.TELLS
    questions = {subset: tells[subset] for subset in subsets if subset in tells}
    answers, unread = ask_each(session, look.reliable_ids or answering, questions)
    troubles = [f"{subset} could not be read: {why}" for subset, why in unread.items()]
    if "certificate" in subsets:
        told, failed = ask_members(session, answering, session.dialect.certificate)
        answers["certificate"] = [{"node": node, **entry} for node, entry in told.items()]
        troubles += [f"certificate could not be read: {why}" for why in failed.values()]
    if "metrics" in subsets:
        leave(3 * SHORT_WINDOW)  # the last poll of a wait has less time than the window
        loads = measure(session, look, answering, {})
        answers["metrics"] = [_metrics(load) for load in loads]
        troubles += [f"{one.node} was not measured: {one.trouble}" for one in loads if one.trouble]
    return answers, troubles


def _metrics(load: Load) -> Data:
    names = ("node", "cpu", "heap", "heap_max", "requests", "latency")
    heap_used = None if load.heap is None or not load.heap_max else load.heap * load.heap_max
    return rounded({**{name: getattr(load, name) for name in names}, "heap_used": heap_used})


def _slices(look: Look) -> list[Data]:
    seen = look.layout
    return [
        {
            "artifact": artifact,
            "name": short(artifact),
            "wanted": seen.targets.get(artifact),
            "minimum": seen.minimums.get(artifact),
            "active": len(seen.active(artifact)),
            "settled": not unsettled(look, [artifact]),
            "instances": [
                {"node": node, "state": instance.state, "reason": instance.reason}
                for node, instance in sorted(placed.items())
            ],
        }
        for artifact, placed in sorted(seen.hosts.items())
    ]
