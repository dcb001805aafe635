# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares what the target of a switchover will run with the saved state of the source.

The target may still be empty, so nothing here asks it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from ...module_utils.api.management.api import Api
from ...module_utils.basics.findings import Finding
from ...module_utils.basics.names import base
from ...module_utils.basics.release import ALPHA, RC4
from ...module_utils.cluster.applications.blueprints import Slice, with_scaled_counts
from ...module_utils.cluster.applications.count_rule import (
    CountRule,
    RuledCounts,
    counts_for,
    lowering_warnings,
    scaled_counts,
)
from ...module_utils.cluster.applications.needs import Manifest, hanging_tasks
from ...module_utils.cluster.applications.new_version import NewVersion
from ...module_utils.cluster.applications.open_routes import opened_by_start
from ...module_utils.cluster.report import short
from ...module_utils.generations.nodes import api_of
from ...module_utils.generations.session import Session
from ...module_utils.host.jars.archive import UnfitJar
from ...module_utils.host.jars.slice_jar import read_slice
from ...module_utils.operations.applications.build import Build, read_build
from ...module_utils.operations.applications.predictions import on_the_source
from ...module_utils.saving.blueprint_files import as_written, with_held_up_to
from ...module_utils.saving.saved import Saved
from ...module_utils.saving.state import with_counts_up_to


@dataclass(frozen=True)
class Applications:
    """The applications of a switchover. A generation is empty while its JAR is not downloaded."""

    saved: Saved
    source_generation: str
    target_generation: str
    blueprint: str = ""  # the file of a new version
    jar_folders: Sequence[str] = ()
    public_nodes: Sequence[str] = ()  # of the target, with aether_app_access: public

    def findings(self) -> Iterator[Finding]:
        """Raises AetherError (``bad_input``) for a blueprint that cannot be read."""
        yield from self._version.lost_routes()
        if self.target_generation == ALPHA:
            counts = self.saved.state.counts or {}
            copied = [m for artifact, m in self._on_source.items() if counts.get(artifact)]
            # What runs on an April build starts there again, as in a restore.
            proven = [] if self.source_generation == RC4 else copied
            slices = [*copied, *self._built.values()]
            yield from hanging_tasks(slices, proven)
            routes = [route for manifest in slices for route in manifest.routes]
            yield from opened_by_start(routes, self.public_nodes)
        elif self.target_generation:
            api = _api(self.target_generation)
            names = self.saved.state.names()
            restored = [m for artifact, m in self._on_source.items() if artifact in names]
            yield from on_the_source(api.unloadable(restored))
            yield from api.unloadable(self._built.values())
            yield from api.conflicts(self._version.new, {**self._on_source, **self._built})

    def differences(self) -> Iterator[str]:
        if self.blueprint and self._build is None:
            yield f"Routes and subscriptions are not compared: {self.blueprint} is not found."
        yield from self._version.differences()

    def ruled_counts(self, rule: CountRule, members: int) -> RuledCounts:
        """Compute the counts that the target's inventory gives the slices that it will run."""
        by_name = {base(entry.artifact): entry for entry in (*self._copied(), *self._new_slices)}
        floor = _api(self.target_generation or ALPHA).FLOOR
        return counts_for(rule, list(by_name.values()), members, floor)

    def count_remarks(self, ruled: RuledCounts, members: int, group: str) -> Iterator[str]:
        """Say which slices run with other counts on the target than on the source."""
        running = self.saved.state.counts or {}
        before = {base(artifact): count for artifact, count in running.items()}
        set_anew = {*map(base, ruled.counts), *(base(entry.artifact) for entry in self._new_slices)}
        copied = with_counts_up_to(with_held_up_to(self.saved.state, members), members).counts or {}
        kept = {a: count for a, count in copied.items() if base(a) not in set_anew}
        for artifact, count in sorted({**kept, **ruled.counts}.items()):
            previous = before.get(base(artifact), count)
            if count != previous:
                yield f"{short(artifact)} gets {count} instances on {group}, not {previous}."
        yield from ruled.notes
        yield from (f"Warning: {sentence}" for sentence in ruled.warnings)
        new = self._new_slices
        if self._build and self.target_generation == RC4:
            scaled = scaled_counts(copied, self._copied(), new)
            new = with_scaled_counts(self._build.blueprint, scaled).slices
        yield from lowering_warnings(running, new, ruled.counts)

    def _copied(self) -> Iterator[Slice]:
        """List the slices of the source. Those that a blueprint lists come last."""
        state = self.saved.state
        yield from (Slice(a, 1, 1) for kept in state.blueprints for a in kept.dependencies)
        for kept in state.blueprints:
            in_file = as_written(state.overrides, kept.id)
            for part in kept.slices:
                shown = Slice(part.artifact, part.instances, part.own_minimum or 1)
                yield in_file.get(part.artifact, shown)

    @property
    def _new_slices(self) -> Sequence[Slice]:
        return self._build.blueprint.slices if self._build else ()

    @cached_property
    def _build(self) -> Build | None:
        """None without the file: with aether_via, the deployment runs on another machine."""
        path = Path(self.blueprint).expanduser()
        if not path.is_file():
            return None
        folders = [Path(folder).expanduser() for folder in self.jar_folders] or [path.parent]
        # Of the two generations, rc4 takes more blueprints that name no instances.
        api = _api(self.target_generation or RC4)
        return read_build(path, folders, lambda: api.FLOOR)

    @cached_property
    def _built(self) -> dict[str, Manifest]:
        return self._build.manifests if self._build else {}

    @cached_property
    def _on_source(self) -> dict[str, Manifest]:
        return _manifests(self.saved.jars)

    @cached_property
    def _version(self) -> NewVersion:
        if self._build is None:
            return NewVersion((), (), {})
        blueprint = self._build.blueprint
        counts = self.saved.state.counts or {}
        versions = [b for b in self.saved.state.blueprints if base(b.id) == base(blueprint.id)]
        previous = [artifact for kept in versions for artifact in kept.own if counts.get(artifact)]
        new = [entry.artifact for entry in blueprint.slices]
        return NewVersion(previous, new, {**self._on_source, **self._built})


def _api(generation: str) -> Api:
    return Session.with_api(api_of(generation)).api


def _manifests(jars: Mapping[str, Path]) -> dict[str, Manifest]:
    manifests = {}
    for artifact, path in jars.items():
        with suppress(UnfitJar):  # such as a library
            manifests[artifact] = read_slice(path)
    return manifests
