# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which version runs with how many instances, and the two rollbacks (docs/product.md 9)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .slices import base_of, having, version_of
from .state import Table, without

if TYPE_CHECKING:
    from .node import Node

DETECTION = 10.0  # seconds until every instance has thrown three times; a guess
BAKE_WINDOW = 900.0


def running_as(node: Node, artifact: str) -> str:
    """The same slice in the version that is its target, or nothing."""
    return next((a for a in node.state.targets if base_of(a) == base_of(artifact)), "")


def store_blueprint(node: Node, identity: str, entries: list[Table]) -> None:
    state = node.state
    previous = _previous(node, identity, entries[0]["artifact"])
    blueprint = {"slices": entries, "succeeded": False, "previous": previous}
    node.write(
        blueprints={**state.blueprints, identity: blueprint},
        outcomes=without(state.outcomes, identity),
    )
    running = filter(None, (running_as(node, entry["artifact"]) for entry in entries))
    if any(base_of(state.targets[artifact]["owner"]) != base_of(identity) for artifact in running):
        node.say("Blueprint '%s' rejected: an artifact is already owned by another" % identity)
    else:
        _declare(node, identity, entries)


def remove_blueprint(node: Node, identity: str) -> None:
    state = node.state
    node.write(
        blueprints=without(state.blueprints, identity),
        outcomes=without(state.outcomes, identity),
        targets={a: target for a, target in state.targets.items() if target["owner"] != identity},
    )


def watch(node: Node) -> None:
    """The leader's duty."""
    for identity in node.state.blueprints:
        if not node.state.blueprints[identity]["succeeded"]:
            _judge(node, identity)
    for artifact, target in node.state.targets.items():
        if node.switches.app_throws and node.switches.app_throws in artifact:
            _roll_slice_back(node, artifact, target)


def _previous(node: Node, identity: str, first_slice: str) -> Table | None:
    """The product takes the running version of the first slice for that of the blueprint."""
    known = node.state.blueprints
    if identity in known and not known[identity]["succeeded"]:
        return {"id": identity, "slices": known[identity]["slices"]}
    other = "%s:%s" % (base_of(identity), version_of(running_as(node, first_slice)))
    if other in known and other != identity:
        return {"id": other, "slices": known[other]["slices"]}
    return None


def _declare(node: Node, identity: str, entries: list[Table]) -> None:
    targets = dict(node.state.targets)
    for entry in entries:
        artifact, count = entry["artifact"], entry["instances"]
        running = running_as(node, artifact)
        target = targets.pop(running, {})
        if target and node.switches.keeps_instance_count:
            count = target["instances"]
            count = max(entry["min"], min(count, entry["max"] or count))
        if running != artifact:
            target = {"previous": running, "since": node.now}
        targets[artifact] = dict(target, instances=count, min=entry["min"], owner=identity)
    node.write(targets=targets)


def _judge(node: Node, identity: str) -> None:
    """A failure costs the whole blueprint, until each slice has had one active instance."""
    state, blueprint = node.state, node.state.blueprints[identity]
    artifacts = [entry["artifact"] for entry in blueprint["slices"]]
    causes = [state.instances[a][h]["reason"] for a in artifacts for h in having(node, a, "FAILED")]
    if causes:
        _roll_blueprint_back(node, identity, blueprint["previous"])
        status = "ROLLED_BACK" if blueprint["previous"] else "FAILED"
        outcome = {"status": status, "cause": causes[0], "slices": artifacts, "at": node.now}
        node.write(outcomes={**node.state.outcomes, identity: outcome})
    elif all(having(node, artifact, "ACTIVE") for artifact in artifacts):
        node.write(blueprints={**state.blueprints, identity: dict(blueprint, succeeded=True)})


def _roll_blueprint_back(node: Node, identity: str, previous: Table | None) -> None:
    if previous is None:
        remove_blueprint(node, identity)
        return
    _declare(node, previous["id"], previous["slices"])
    kept = {e["artifact"]: node.state.targets[e["artifact"]] for e in previous["slices"]}
    remove_blueprint(node, identity)
    restored = {"slices": previous["slices"], "succeeded": True}
    node.write(
        blueprints={**node.state.blueprints, previous["id"]: restored},
        targets={**node.state.targets, **kept},
    )


def _roll_slice_back(node: Node, artifact: str, target: Table) -> None:
    """Only the target changes: the blueprint still names the version that failed."""
    previous, since = target["previous"], target["since"]
    if not previous or node.now > since + BAKE_WINDOW or not having(node, artifact, "ACTIVE"):
        return
    if node.is_due(since + DETECTION):
        others = without(node.state.targets, artifact)
        node.write(targets={**others, previous: dict(target, previous="")})
        versions = {"from": version_of(artifact), "to": version_of(previous)}
        summary = "Automatic rollback of %s to %s" % (artifact, versions["to"])
        node.event("AUTO_ROLLBACK", summary, "CRITICAL", artifact=base_of(artifact), **versions)
