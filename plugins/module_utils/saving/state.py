# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The state of a cluster, its form in ``state.json``, and its checksum.

The state is only in the members' memory, and is lost with the last of them (docs/product.md 3).
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from ..api.management.scheduled_task import Task
from ..basics.names import base

Thresholds = Mapping[str, tuple[float, float]]


class Part(NamedTuple):
    """One slice of a blueprint. ``minimum``: None if the member does not show it."""

    artifact: str
    instances: int
    minimum: int | None = None

    @property
    def own_minimum(self) -> int | None:
        """None also if it is more than a blueprint may have: the autoscaler has raised it."""
        return self.minimum if (self.minimum or 0) <= self.instances else None


@dataclass(frozen=True)
class Kept:
    """A blueprint in the cluster. ``dependencies``: slices that the cluster has added."""

    id: str
    slices: tuple[Part, ...] = ()
    dependencies: tuple[str, ...] = ()

    @property
    def own(self) -> set[str]:
        """Its slices, without those that the cluster has added."""
        return {part.artifact for part in self.slices}

    @property
    def artifacts(self) -> set[str]:
        """All its slices."""
        return self.own.union(self.dependencies)


def is_version_of(one: Kept, other: Kept) -> bool:
    """Whether these are one application: the same slices, or a slice of both in two versions."""
    mine, others = ({base(artifact): artifact for artifact in b.own} for b in (one, other))
    return set(mine) == set(others) or any(
        others.get(name, artifact) != artifact for name, artifact in mine.items()
    )


@dataclass(frozen=True)
class State:
    """The state that a member shows, or that was saved.

    ``counts``: artifact -> instances wanted now, None if the member hides them.
    ``thresholds``: metric -> (warning, critical), with the defaults. ``levels``: logger -> level.
    ``overrides``: configuration overrides, None for a value that the API hides.
    ``artifacts``: the JARs that the blueprints need, as far as they are found: (sha1, size).
    ``pauses``: the scheduled tasks that people have paused.
    """

    blueprints: tuple[Kept, ...] = ()
    counts: Mapping[str, int] | None = field(default_factory=dict)
    thresholds: Thresholds = field(default_factory=dict)
    levels: Mapping[str, str] = field(default_factory=dict)
    overrides: Mapping[str, str | None] = field(default_factory=dict)
    artifacts: Mapping[str, tuple[str, int]] = field(default_factory=dict)
    pauses: frozenset[Task] = frozenset()

    def names(self) -> list[str]:
        """Every artifact of the blueprints, with those that the cluster has added."""
        return sorted({a for b in self.blueprints for a in b.artifacts})

    def anything(self, defaults: Thresholds) -> bool:
        """True if this is more than an empty cluster shows."""
        has_parts = self.blueprints or self.counts or self.levels or self.overrides
        return bool(has_parts) or self.thresholds != defaults


def dormant(state: State) -> dict[str, list[str]]:
    """Blueprint -> its slices that the cluster never started, although it answered "applied".

    See docs/product.md 9. A restore could start them.
    """
    if state.counts is None:
        return {}
    found = {b.id: sorted(b.own - set(state.counts)) for b in state.blueprints}
    return {identity: artifacts for identity, artifacts in found.items() if artifacts}


def declared_counts(state: State) -> dict[str, int]:
    """Artifact -> the instances that its blueprint asks for."""
    return {part.artifact: part.instances for b in state.blueprints for part in b.slices}


def with_counts_up_to(state: State, most: int) -> State:
    """Undo the scaling of slices beyond ``most`` instances, but not below their blueprints."""
    if state.counts is None:
        return state
    declared = declared_counts(state)
    limits = {artifact: max(most, declared.get(artifact, 0)) for artifact in state.counts}
    return replace(state, counts={a: min(count, limits[a]) for a, count in state.counts.items()})


def is_same(applied: Kept, shown: Kept) -> bool:
    """Whether the slices are the same. A shown minimum may be higher: the autoscaler raises it."""
    return len(applied.slices) == len(shown.slices) and all(
        one[:2] == other[:2] and (one.own_minimum or 0) <= (other.minimum or other.instances)
        for one, other in zip(applied.slices, shown.slices)
    )


def as_data(state: State) -> dict[str, Any]:
    """Its form in ``state.json`` and in results."""
    pauses = [task._asdict() for task in sorted(state.pauses)]
    return {
        **({"pauses": pauses} if pauses else {}),
        "blueprints": [
            {
                "id": b.id,
                "slices": [part._asdict() for part in b.slices],
                "dependencies": list(b.dependencies),
                "further": [],  # part of the checksum of every saved state
            }
            for b in state.blueprints
        ],
        "counts": state.counts,
        "thresholds": {m: {"warning": w, "critical": c} for m, (w, c) in state.thresholds.items()},
        "levels": state.levels,
        "overrides": sorted(state.overrides),
        "values": {key: value for key, value in state.overrides.items() if value is not None},
        "artifacts": {a: {"sha1": sha1, "size": n} for a, (sha1, n) in state.artifacts.items()},
    }


def from_data(data: Mapping[str, Any]) -> State:
    """The opposite of ``as_data``, which may be of an earlier release."""
    blueprints = tuple(
        Kept(
            b["id"],
            tuple(Part(p["artifact"], p["instances"], p.get("minimum")) for p in b["slices"]),
            tuple(b["dependencies"]),
        )
        for b in data["blueprints"]
    )
    values = data.get("values") or {}  # not in states of the first release
    return State(
        blueprints,
        data["counts"],
        {m: (float(t["warning"]), float(t["critical"])) for m, t in data["thresholds"].items()},
        data["levels"],
        {key: values.get(key) for key in data["overrides"]},
        {a: (entry["sha1"], entry["size"]) for a, entry in data["artifacts"].items()},
        frozenset(Task(**task) for task in data.get("pauses", ())),
    )


def digest(state: State) -> str:
    """The checksum by which keepers on several hosts know that they have saved the same.

    Keepers of two releases must give a state the same one, or each saves it again after the other.
    So a new key in ``as_data`` must not count where it is empty. Artifacts do not count: some hosts
    may not have been able to read them.
    """
    data = as_data(replace(state, artifacts={}))
    return hashlib.sha256(json.dumps(data, sort_keys=True).encode()).hexdigest()


def summary(state: State, parts: tuple[str, ...] = ()) -> str:
    """The sizes of these parts of the state, by default of all."""
    sizes = {
        "blueprints": len(state.blueprints),
        "slices": "hidden" if state.counts is None else len(state.counts),
        "thresholds": len(state.thresholds),
        "logging levels": len(state.levels),
        "configuration overrides": len(state.overrides),
        "artifacts": len(state.artifacts),
    }
    if state.pauses:
        sizes["paused tasks"] = len(state.pauses)
    return ", ".join(f"{part}: {sizes[part]}" for part in parts or sizes)
