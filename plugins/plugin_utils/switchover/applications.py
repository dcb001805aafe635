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

from ...module_utils.basics.findings import Finding
from ...module_utils.basics.names import base
from ...module_utils.cluster.applications.blueprints import Slice, with_scaled_counts
from ...module_utils.cluster.applications.count_rule import (
    CountRule,
    RuledCounts,
    called_slice,
    counts_for,
    lowering_warnings,
    scaled_counts,
)
from ...module_utils.cluster.applications.needs import Manifest
from ...module_utils.cluster.applications.new_version import NewVersion
from ...module_utils.cluster.applications.predictions import conflicts, unloadable
from ...module_utils.cluster.report import short
from ...module_utils.host.jars.archive import UnfitJar
from ...module_utils.host.jars.slice_jar import read_slice
from ...module_utils.operations.applications.build import Build, read_build
from ...module_utils.saving.blueprint_files import as_written
from ...module_utils.saving.saved import Saved
from ...module_utils.saving.state import with_counts_up_to


@dataclass(frozen=True)
class Applications:
    """The applications of a switchover."""

    saved: Saved
    blueprint: str = ""  # the file of a new version
    jar_folders: Sequence[str] = ()

    def findings(self) -> Iterator[Finding]:
        """Raises AetherError (``bad_input``) for a blueprint that cannot be read."""
        yield from self._version.lost_routes()
        yield from unloadable(self._built.values())
        yield from conflicts(self._version.new, {**self._on_source, **self._built}, others=())

    def differences(self) -> Iterator[str]:
        if self.blueprint and self._build is None:
            yield f"Routes and subscriptions are not compared: {self.blueprint} is not found."
        yield from self._version.differences()

    def ruled_counts(self, rule: CountRule, members: int) -> RuledCounts:
        """Compute the counts that the target's inventory gives the slices that it will run."""
        by_name = {base(entry.artifact): entry for entry in (*self._copied(), *self._new_slices)}
        return counts_for(rule, list(by_name.values()), members)

    def count_remarks(self, ruled: RuledCounts, members: int, group: str) -> Iterator[str]:
        """Say which slices run with other counts on the target than on the source."""
        running = self.saved.state.counts or {}
        before = {base(artifact): count for artifact, count in running.items()}
        set_anew = {*map(base, ruled.counts), *(base(entry.artifact) for entry in self._new_slices)}
        copied = with_counts_up_to(self.saved.state, members).counts or {}
        kept = {a: count for a, count in copied.items() if base(a) not in set_anew}
        for artifact, count in sorted({**kept, **ruled.counts}.items()):
            previous = before.get(base(artifact), count)
            if count != previous:
                yield f"{short(artifact)} gets {count} instances on {group}, not {previous}."
        yield from ruled.notes
        yield from (f"Warning: {sentence}" for sentence in ruled.warnings)
        new = self._new_slices
        if self._build:
            scaled = scaled_counts(copied, self._copied(), new)
            new = with_scaled_counts(self._build.blueprint, scaled).slices
        yield from lowering_warnings(running, new, ruled.counts)

    def _copied(self) -> Iterator[Slice]:
        """List the slices of the source. Those that a blueprint lists come last."""
        state = self.saved.state
        yield from (called_slice(a) for kept in state.blueprints for a in kept.dependencies)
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
        return read_build(path, folders)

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


def _manifests(jars: Mapping[str, Path]) -> dict[str, Manifest]:
    manifests = {}
    for artifact, path in jars.items():
        with suppress(UnfitJar):  # such as a library
            manifests[artifact] = read_slice(path)
    return manifests
