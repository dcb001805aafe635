# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What differs between a saved state and that of the cluster, or between two members."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any, Callable, NamedTuple

from ..api.untrusted import printable
from ..basics.names import base, version_of
from ..cluster.load.member_load import without_built_in
from ..cluster.report import short
from .blueprint_files import note_of
from .state import Kept, State, Thresholds, dormant, is_same, is_version_of

SALT = os.urandom(16)
Names = Collection[tuple[str, str]]  # each with its kind, one of KINDS


def slices_of(blueprint: Kept) -> str:
    parts = []
    for artifact, instances, minimum in blueprint.slices:
        least = "" if minimum is None else " (at least %d)" % minimum
        parts.append("%s %d%s" % (artifact, instances, least))
    return ", ".join(parts) or "no slices"


def _secret(value: str | None) -> str:
    """Words that differ for different values, and do not help to guess one."""
    if value is None:
        return "set"
    return "set (%s)" % hashlib.blake2b(value.encode(), key=SALT, digest_size=4).hexdigest()


# What can differ -> its name, and its value in words. They are restored in this order: a blueprint
# needs its artifacts, and a count the blueprint.
KINDS: dict[str, tuple[str, Callable[[Any], str]]] = {
    "artifact": ("artifact", lambda entry: "sha1 %s" % entry[0]),
    "threshold": ("threshold", lambda levels: "%g/%g" % levels),
    "level": ("logging level", str),
    "override": ("configuration override", _secret),
    "no_blueprint": ("blueprint", slices_of),
    "blueprint": ("blueprint", slices_of),
    "count": ("instances of", str),
    "pause": ("scheduled task", lambda _task: "paused"),
}
OVERVIEW_TITLES = {
    "blueprint": "blueprints",
    "no_blueprint": "removed blueprints",
    "count": "instances",
    "artifact": "JARs",
    "threshold": "thresholds",
    "level": "logging levels",
    "override": "configuration overrides",
    "pause": "paused tasks",
}
MOST_NAMES = 10  # in a line of the overview; the result "restored" has them all
DEPLOYMENT_NOTE = re.compile(r"aether-(blueprint|former)\.[0-9a-f]{16}")


class Step(NamedTuple):
    """One difference. ``kind``: one of KINDS. ``value``: what was saved, None without it.

    ``stays``: whether the cluster has more than was saved, and keeps it in any case.
    """

    kind: str
    name: str
    value: Any
    why: str
    stays: bool = False


@dataclass
class Difference:
    """``missing``: what the cluster lacks. ``newer``: what it has in addition or instead."""

    missing: list[Step] = field(default_factory=list)
    newer: list[Step] = field(default_factory=list)

    def add(
        self, kind: str, name: str, saved: Mapping[str, Any], now: Mapping[str, Any], is_newer: bool
    ) -> None:
        """``saved``, ``now``: name -> value."""
        title, in_words = KINDS[kind]
        absent = "unpaused" if kind == "pause" else "none"
        values = [in_words(part[name]) if name in part else absent for part in (now, saved)]
        stays = name not in saved and kind in ("level", "override", "blueprint", "pause")
        why = "%s %s: %s, not %s" % (title, name, *values)
        steps = self.newer if is_newer else self.missing
        steps.append(Step(kind, name, saved.get(name), printable(why), stays))

    def steps(self, with_newer: bool = True) -> list[Step]:
        """What to send to restore the saved state, in this order."""
        found = self.missing + [s for s in self.newer if with_newer and not s.stays]
        return sorted(found, key=lambda step: list(KINDS).index(step.kind))

    def without_pauses(self) -> Difference:
        """A pause stands in no restore's way, and can only be restored once its slice runs."""
        missing = [step for step in self.missing if step.kind != "pause"]
        return Difference(missing, [step for step in self.newer if step.kind != "pause"])

    def without_counts(self) -> Difference:
        """Leave out the instance counts, for a cluster whose autoscaler changes them any time."""
        missing = [step for step in self.missing if step.kind != "count"]
        return Difference(missing, [step for step in self.newer if step.kind != "count"])

    def sentences(self) -> list[str]:
        return [step.why for step in self.missing + self.newer]


def difference(saved: State, now: State, defaults: Thresholds, left_out: Names = ()) -> Difference:
    """What the cluster, which shows ``now``, has to get to be as ``saved``.

    ``left_out``: blueprints, override keys and artifacts that were not saved.
    After an interrupted restore, only the rest is missing. What was changed since is newer.
    """
    found = Difference()
    # More artifacts in the repository are in nobody's way.
    artifacts = {a: entry for a, entry in now.artifacts.items() if a in saved.artifacts}
    parts: dict[str, tuple[Mapping[str, Any], Mapping[str, Any]]] = {
        "artifact": (saved.artifacts, artifacts),
        "threshold": (without_built_in(saved.thresholds), now.thresholds),
        "level": (saved.levels, now.levels),
        "override": (saved.overrides, now.overrides),
        "pause": ({t.name: t for t in saved.pauses}, {t.name: t for t in now.pauses}),
    }
    # Aether deletes a blueprint without the file that the collection keeps for it.
    leftovers = {("override", note_of(identity)) for identity in absent(saved, now)}
    for kind, (was, there) in parts.items():
        for name in sorted({*was, *there}):
            if (kind, name) in left_out:
                continue
            values = [part[name] for part in (was, there) if name in part]
            if len(values) == 2 and (values[0] == values[1] or None in values):
                continue  # the API hides some values of overrides
            is_default = kind == "threshold" and there.get(name) == defaults.get(name)
            is_leftover = (kind, name) in leftovers and name in was
            found.add(kind, name, was, there, name in there and not (is_default or is_leftover))
    _blueprints(found, saved, now, left_out)
    return found


def replaced_slices(blueprint: Kept, now: State) -> set[str]:
    """Name the other versions of a blueprint's slices, which unload when it is applied."""
    names = set(map(base, blueprint.own))
    return {artifact for artifact in now.names() if base(artifact) in names} - blueprint.own


def overview(steps: Collection[Step]) -> list[str]:
    """Lists what these steps restore, in one line for each kind."""
    lines = []
    for kind, title in OVERVIEW_TITLES.items():
        names = dict.fromkeys(printable(_short_name(step)) for step in steps if step.kind == kind)
        if names:
            is_counted = kind == "artifact" or len(names) > MOST_NAMES
            lines.append(f"- {title}: {len(names) if is_counted else ', '.join(names)}")
    return lines


def _short_name(step: Step) -> str:
    if step.kind == "count":
        return f"{short(step.name)} {step.value}"
    if step.kind == "blueprint":
        return _with_slices(step.value)
    if step.kind == "no_blueprint":
        return base(step.name)
    if step.kind == "pause":
        return str(step.value.in_words)
    if step.kind == "override" and DEPLOYMENT_NOTE.fullmatch(step.name):
        return "the collection's notes on deployments"
    if step.kind == "threshold" and step.value is None:
        return f"{step.name} (removed)"
    return step.name


def _with_slices(blueprint: Kept) -> str:
    """Name a blueprint by the versions of its slices. Its id keeps that of the first deployment."""
    ordered = sorted(blueprint.own, key=version_of)
    versions = dict.fromkeys(artifact.rpartition(":")[2] for artifact in ordered)
    return f"{base(blueprint.id)} with slices {' and '.join(versions)}"


def absent(saved: State, now: State) -> list[str]:
    """The blueprints that ran at the save, and of which the cluster has no version.

    The last check of a restore. It takes no exceptions, so a wrong one cannot hide a loss.
    """
    return [
        blueprint.id
        for blueprint in saved.blueprints
        if blueprint.id not in dormant(saved)
        and not any(b.id == blueprint.id or is_version_of(b, blueprint) for b in now.blueprints)
    ]


def _blueprints(found: Difference, saved: State, now: State, left_out: Names) -> None:
    was, there = ({b.id: b for b in state.blueprints} for state in (saved, now))
    wanted, known = dict(saved.counts or {}), set(was)
    restored = {name: b for name, b in was.items() if ("blueprint", name) not in left_out}
    unsaved = {name: b for name, b in there.items() if name not in restored}
    for name, blueprint in restored.items():
        mine = there.get(name)
        # Other versions of this application, which its slices belong to.
        others = [i for i, b in unsaved.items() if mine is None and is_version_of(b, blueprint)]
        for other in others:
            found.add("no_blueprint", other, {}, there, is_newer=True)
        known.update(others)
        is_there = mine is not None and is_same(mine, blueprint)
        if not is_there:
            found.add("blueprint", name, was, there, is_newer=bool(mine or others))
        if mine and not is_there:
            continue  # its counts come from what is applied
        own = {part.artifact: part.instances for part in blueprint.slices}
        counts: Mapping[str, int] = own
        if mine:
            counts = wanted if now.counts is None else now.counts
        for artifact in (*own, *blueprint.dependencies):
            if artifact in wanted and counts.get(artifact) != wanted[artifact]:
                # With the number of the blueprint, it is restored, but not scaled yet. Slices that
                # the cluster adds show later.
                is_newer = counts.get(artifact) not in (None, own.get(artifact))
                found.add("count", artifact, wanted, counts, is_newer)
                del wanted[artifact]  # a slice of two blueprints is there once
    for name in sorted(set(there) - known):
        found.add("blueprint", name, was, there, is_newer=True)
