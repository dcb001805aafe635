# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What counts as well after a play, from the members' own answers and from what the witness saw."""

from __future__ import annotations

import json
import re
from collections import Counter
from typing import Callable, List, Mapping, Sequence

SHORTEST_START = 2.0  # seconds; a node that answers for less time is about to stop


def has_state(evidence: Mapping[str, object]) -> bool:
    """Does a member show the blueprint, and the threshold of tests/sandbox/playbooks/blueprint.yml?"""
    thresholds = evidence.get("thresholds", {})
    return (
        bool(evidence.get("blueprints")) and thresholds.get("cpu.usage", {}).get("warning") == 0.6
    )


def faults(
    get: Callable[[str], dict],
    peer_list: Sequence[str],
    state: bool,
    running: Mapping[str, Sequence[str]],
) -> List[str]:
    """What is wrong with a member that answers ``get(path)``. ``state``: must it have the blueprint?

    ``running``: the slices that run on each node, as it says itself. The entry of an instance may
    be set back to an earlier state, also that of a version that has gone (docs/product.md 5).
    Raises OSError or ValueError when the member does not answer.
    """
    found = []
    if sorted(get("/api/cluster/topology")["coreNodes"]) != sorted(peer_list):
        found.append("wrong peer list")
    if state and not has_state({**get("/api/blueprints"), "thresholds": get("/api/thresholds")}):
        found.append("state lost")
    own_id = get("/api/status")["nodeId"]
    ids = [b["id"] for b in get("/api/blueprints").get("blueprints", [])]
    names = {s["artifact"] for i in ids for s in get("/api/blueprint/" + i).get("slices", [])}
    found += ["%s runs without a blueprint" % a for a in running.get(own_id, ()) if a not in names]
    slices = [s for s in get("/api/slices").get("slices", []) if s["artifact"] in names]
    instances = [dict(i, slice=s["artifact"]) for s in slices for i in s.get("instances", [])]
    others = [i for i in instances if i["state"] != "ACTIVE"]
    others = [i for i in others if i["slice"] not in running.get(i["nodeId"], ())]
    counts = wanted_counts(get, slices)
    usable = Counter(i["slice"] for i in instances if i not in others)
    active = sum(min(usable[artifact], count) for artifact, count in counts.items())
    wanted = sum(counts.values())
    if active < wanted:
        states = ", ".join(sorted("%s on %s" % (i["state"], i["nodeId"]) for i in others))
        found.append("%d of %d instances (%s)" % (active, wanted, states or "no other"))
    # An old entry beside the wanted number of instances does no harm.
    runs = Counter(artifact for artifacts in running.values() for artifact in artifacts)
    short = {artifact for artifact, count in counts.items() if runs[artifact] < count}
    shown = {i["slice"] for i in instances if i["nodeId"] == own_id and i["state"] == "ACTIVE"}
    if (shown & short).difference(get("/api/node/slices").get("slices", [])):
        found.append("slice shown but not running")
    return found


def wanted_counts(get: Callable[[str], dict], slices: Sequence[dict]) -> Mapping[str, int]:
    """Return the instances that people have asked for, without extra ones (docs/site/lost-routes.md)."""
    counts = {entry["artifact"]: entry["targetInstances"] for entry in slices}
    extras = json.loads(get("/api/config/overrides").get("aether-extra-instances") or "{}")
    for artifact, (wanted, _running) in extras.items():
        if artifact in counts:
            counts[artifact] = min(counts[artifact], wanted)
    return counts


def starts_out_of_sync(timeline: Mapping[str, object]) -> int:
    """How many starts of a node ended, or lasted until the play ended, without the cluster's state.

    ``timeline``: of the witness. What a member was when the play began was no start.
    """
    return sum(
        answers and until - since >= SHORTEST_START and not in_sync
        for entries in timeline["members"].values()
        for answers, since, until, in_sync in spells(entries, timeline["last"])[1:]
    )


def spells(entries: Sequence[Mapping[str, object]], last: float) -> List[list]:
    """[does it answer, since, until, did it show the state] for what the witness saw of a member."""
    found: List[list] = []
    for entry, until in zip(entries, [*(following["from"] for following in entries[1:]), last]):
        facts = entry["facts"]
        in_sync = has_state(facts.get("evidence", {}))
        if found and found[-1][0] == facts["answers"]:
            found[-1][2:] = [until, found[-1][3] or in_sync]
        else:
            found.append([facts["answers"], entry["from"], until, in_sync])
    return found


def reason(output: str) -> str:
    """The beginning of the last failure that a play printed."""
    failures = re.findall(r"^(?:fatal: \[.*?\]: \w+!|failed: \[.*?\)) => (\{.*\}$|\{$(?s:.*?)^\})", output, re.M)
    if not failures:
        return (output.strip().splitlines() or ["no output"])[-1]
    text = " ".join(json.loads(failures[-1]).get("msg", "").split())
    return text if len(text) <= 200 else text[:200].rpartition(" ")[0] + " ..."
