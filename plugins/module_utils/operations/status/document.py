# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The document about a cluster that aether_info returns, and that expressions ask."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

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
    tells, states = session.dialect.TELLS, sorted(look.layout.states.items())
    known = {
        "members": cluster_data(look)["members"],
        "lifecycle": [{"node": n, "state": s} for n, s in states] if look.reliable else None,
        "slices": _slices(look) if look.reliable else None,
    }
    document: Data = {
        "api": session.dialect.NAME,
        "leader": look.leader,
        "ids": list(look.ids),
        "majority": look.holds("majority"),
        "complete": look.holds("complete"),
        "settled": not unsettled(look),
        "can_lose": look.can_lose,
        **{subset: known[subset] for subset in wanted if subset in known},
    }
    troubles: list[str] = []
    answering = [view.id for view in look.answering]
    questions = {
        subset: tells[subset][1]
        for subset in wanted
        if subset not in known and tells[subset][0] == "cluster"
    }
    answers, silent = ask_each(session, look.reliable_ids or answering, questions)
    for subset in wanted:
        if subset in known:
            continue
        document[subset] = answers.get(subset)
        if not answering:
            troubles.append("No member answers, so %s could not be read." % subset)
        elif subset in silent:
            troubles.append("%s could not be read: %s" % (subset, silent[subset]))
        elif subset not in questions:
            told, failed = ask_members(session, answering, tells[subset][1])
            document[subset] = [{"node": node, **entry} for node, entry in told.items()]
            troubles += ["%s could not be read: %s" % (subset, why) for why in failed.values()]
    if document.get("metrics"):
        leave(3 * SHORT_WINDOW)  # the last poll of a wait has less time than the window
        loads = {load.node: load for load in measure(session, look, answering, {})}
        document["metrics"] = [_measured(gauges, loads) for gauges in document["metrics"]]
        troubles += [f"{n} was not measured: {m.trouble}" for n, m in loads.items() if m.trouble]
    if "certificate" in wanted:
        files = session.client.own_files
        document["own_certificates"] = [{"file": f, **by_hand(times_of(f))} for f in files]
    return document, troubles


def _measured(gauges: Data, loads: Mapping[str, Load]) -> Data:
    """Replace what Aether says of a node with what was measured."""
    load = loads.get(gauges["node"], Load(gauges["node"]))
    entry = {**gauges, "cpu": load.cpu, "requests": load.requests, "latency": load.latency}
    if load.heap is not None and load.heap_max:
        entry.update(heap=load.heap, heap_used=load.heap * load.heap_max)
    return rounded(entry)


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
