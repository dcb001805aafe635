# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Can the slices of a member go somewhere else, and what holds them up?

A drain never ends if every other node on duty already has an instance of a slice
(docs/product.md 5).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from ...basics.causes import in_words, with_views
from ...basics.findings import Finding
from ...basics.option_names import named
from ..applications.failures import Event
from ..applications.placement import FAILED, LEAVING, only_host_of, unsettled
from ..look import NO_VIEW, Layout, Look
from ..model import DECOMMISSIONED, DRAINING, ON_DUTY
from ..report import short
from .plan import Step

# Refusals that the option ``allow`` overrides. ``no_room`` only counts for APIs that do not show
# how many instances are wanted: otherwise it is certain that the drain would never end.
ALLOWABLE = (
    "majority",
    "only_instance",
    "deployment",
    "unhealthy",
    "unsettled",
    "no_room",
    "lost_routes",
)

REFUSALS = {
    "down": "%s does not answer. The cluster starts its slices on other nodes by itself.",
    "majority": "Without %s the cluster would lose its majority.",
    "unhealthy": "The cluster is not healthy: %s",
    "deployment": "A deployment is in progress (%s). Wait until it has ended, or roll it back.",
    "no_member_answers": "It is unknown where slices are: %s.",
    "not_a_member": "No member lists %s. Check the name and whether the node runs.",
    "only_instance": "Only this node runs %s. Scale it to 2 instances first.",
    "unsettled": "%s",
}
MAKE_ROOM = "make_room: true"
GONE = LEAVING | {FAILED}

Counts = dict[str, dict[str, int]]  # artifact -> {"from": instances, "to": fewer}


class DrainPlan(NamedTuple):
    """``scale``: slices to scale down first."""

    refusals: list[Finding]
    scale: Counts


def room_for_drain(members: int) -> int:
    """Return the highest count of a slice that leaves one of so many members free for a drain."""
    return members - 1


def plan_drain(
    look: Look,
    node: str,
    make_room: bool = False,
    allow: Sequence[str] = (),
    deployments: Sequence[str] = (),
    own_minimums: Mapping[str, int] | None = None,
) -> DrainPlan:
    """The plan for draining ``node`` now, with all refusals.

    ``deployments``: descriptions of those in progress. ``allow``: codes of ALLOWABLE to override.
    ``own_minimums``: those of the blueprints, where the autoscaler has raised them.
    """
    seen = look.layout._replace(minimums={**look.layout.minimums, **(own_minimums or {})})
    is_draining = seen.states.get(node) == DRAINING
    survives = look.survives_without.get(node)  # None if the node does not answer
    # Peer lists differ while members are added or removed. Slices can move all the same.
    wrong = [r for r in look.explaining("complete") if r.code != "lists_differ"]
    cases = {
        "down": node if survives is None else "",
        "majority": node if survives is False else "",
        "unhealthy": in_words(wrong),
        "deployment": "; ".join(deployments),
        "no_member_answers": "" if look.reliable else NO_VIEW,
        "only_instance": ", ".join(only_host_of(look, node)),
        "not_a_member": node if seen.states and node not in seen.states else "",
        "unsettled": " ".join(unsettled(look, () if is_draining else seen.on(node))),
    }
    stuck: list[Finding] = []
    scale: Counts = {}
    for artifact in seen.on(node):
        refusal = _without_room(seen, node, artifact, _more_members(look))
        if refusal and refusal.option == MAKE_ROOM and make_room:
            fewer = _count_with_room(seen, node, artifact)
            scale[artifact] = {"from": seen.targets[artifact], "to": fewer}
        elif refusal:
            stuck.append(refusal)
    sentences = {code: REFUSALS[code] % about for code, about in cases.items() if about}
    if "majority" in sentences:
        sentences["majority"] += f" {_more_members(look)}."
    refusals = [
        Finding(code, sentence, "allow: [%s]" % code if code in ALLOWABLE else None)
        for code, sentence in sentences.items()
    ]
    allowed = ["allow: [%s]" % code for code in allow]
    return DrainPlan([r for r in refusals + stuck if r.option not in allowed], scale)


def _more_members(look: Look) -> str:
    """Say how to get another healthy member."""
    unhealthy = ", ".join(node for node in look.ids if node not in look.healthy)
    return f"Bring {unhealthy} back with the playbook site" if unhealthy else "Add a node"


def _count_with_room(seen: Layout, node: str, artifact: str) -> int:
    """While a member is down, more instances may be wanted than can run."""
    return min(seen.targets[artifact] - 1, room_for_drain(len(seen.on_duty | {node})))


def _without_room(seen: Layout, node: str, artifact: str, more_members: str) -> Finding | None:
    """Why the slice cannot leave the node, None if it can. ``more_members``: how to get one.

    Every other draining node with the slice needs a free node, too.
    """
    placed, count = seen.hosts[artifact], seen.targets.get(artifact)
    stay = [i for i in placed if i in seen.on_duty - {node} and placed[i].state not in GONE]
    rivals = {i for i in placed if i != node and seen.states.get(i) == DRAINING}
    free = seen.on_duty.difference(placed)
    if len(free) > len(rivals) or count is not None and len(stay) >= count:
        return None
    idle = {i for i, state in seen.states.items() if state != ON_DUTY and i not in placed}
    others = ", ".join(sorted(rivals | idle))
    places = ", ".join(sorted(placed))
    problem = f"No other node on duty is free for {artifact} (it runs on {places})."
    advice = f"Put drained ones back on duty ({others})" if others else more_members
    minimum = max(1, seen.minimums.get(artifact, 1))
    option = None
    if count is None:
        option = "allow: [no_room]"
    elif rivals:
        advice += ", or wait until their drains have ended"
    elif _count_with_room(seen, node, artifact) < minimum:
        advice += f": {named('make_room')} never goes below minAvailable, which is {minimum}"
    else:
        advice += ", or run one instance less"
        option = MAKE_ROOM
    return Finding("others" if others else "no_room", f"{problem} {advice}.", option)


def ended_drains(look: Look, steps: Sequence[Step], removed: Collection[str]) -> list[str]:
    """Say which drained members these steps put back on duty: any start does that."""
    started = {step.node for step in steps if step.action != "stop"}.difference(removed)
    states = look.layout.states
    return [
        f"{node} is drained, and returns to duty when it restarts. Instance counts that its drain"
        " has lowered are restored."
        for node in sorted(started)
        if states.get(node) in (DRAINING, DECOMMISSIONED) and look.view(node) in look.answering
    ]


def why_not_drained(look: Look, node: str) -> list[str]:
    """Reasons why ``node`` is not drained yet; empty if it is.

    Every reliable view must show it as decommissioned, and no view at all an instance on it: the
    last instance may still be unloading when the lifecycle state changes. At least one other
    reliable member must answer.
    """
    if not set(look.reliable_ids) - {node}:
        return [NO_VIEW]
    states = {v.id: v.lifecycle.get(node) for v in look.reliable if v.has_lifecycle}
    reports = [("%s is %s" % (node, s), i) for i, s in states.items() if s != DECOMMISSIONED]
    for view in look.answering:
        left = sorted(short(i.artifact) for i in view.instances if i.node == node)
        if left:
            reports.append(("%s still runs %s" % (node, ", ".join(left)), view.id))
    return with_views(reports, look.reliable_ids)


def what_is_left(
    look: Look, node: str, failures: Mapping[str, Event] | None = None
) -> list[dict[str, str]]:
    """The slices that are still on ``node``, and why.

    ``hold``: ``failed``, ``moving``, or the code of a refusal. ``failures``: see failures.py.
    """
    seen, left = look.layout, []
    for artifact in seen.on(node):
        state, failure = seen.hosts[artifact][node].state, (failures or {}).get(artifact)
        refusal = _without_room(seen, node, artifact, _more_members(look))
        hold, text = "moving", "%s is still on %s (%s)" % (artifact, node, state)
        if failure and failure.node not in seen.active(artifact):
            text += ", and does not start on %s (%s)" % (failure.node, failure.reason)
            hold = "failed"
        elif refusal:
            hold, text = refusal.code, refusal.sentence.rstrip(".")
        left.append({"artifact": artifact, "state": state, "hold": hold, "sentence": text})
    return left
