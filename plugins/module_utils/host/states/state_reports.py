# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describes the saved states in a keeper's folder for a playbook, also if no keeper runs."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from glob import escape, glob
from pathlib import Path

from ...basics.checksums import checksum_of
from ...basics.errors import Data
from ...basics.files import read_json
from ...saving.layout import CONFIRMED, DISCARDED, MANIFEST, STATE, STATE_FOLDER
from ...saving.lineage import Copy, Version, intact_heads, lineage_from, mark, version_from
from ...saving.stored import fits
from ...saving.versions import Report

LARGEST_VERIFIED = 16 * 2**20  # bytes; of larger files, only a restore compares more than the size
UNKNOWN_DIGEST = "unknown"
FILES = {"files": {str: {"sha256": str, "size": (int,)}}}
BLUEPRINTS = {"blueprints": [{"slices": [{"artifact": str}], "dependencies": ([str],)}]}
HISTORY = {"number": int, "cluster": str, "format": (int,), "passed_over": ([str],)}


def state_reports(folder: str, run: str) -> dict[str, str]:
    """Return a ``Report`` for each cluster's name, as JSON, which Ansible handles quickest.

    ``run``: systemd's id of the node's present start.
    """
    numbers: dict[str, dict[str, int]] = defaultdict(dict)
    for path in glob(f"{escape(folder)}/*"):
        if match := STATE_FOLDER.fullmatch(Path(path).name):
            numbers[match["cluster"]][path] = int(match["number"])
    memory = read_json(f"{folder}/{CONFIRMED}")
    agreed = version_from(memory.get("agreed"))
    empty = Report(
        agreed=mark(agreed) if agreed else None,
        run=run,
        confirmed_runs=memory["runs"] if fits(memory, {"runs": {str: str}}) else {},
    )
    return {
        cluster: json.dumps(_with_states(empty, by_path).states_as_data())
        for cluster, by_path in numbers.items()
    }


def slices_in(state: object) -> tuple[str, ...]:
    """List the slices in the content of ``state.json``."""
    if not (isinstance(state, dict) and fits(state, BLUEPRINTS)):
        return ()
    slices: set[str] = set()
    for blueprint in state["blueprints"]:
        slices.update(part["artifact"] for part in blueprint["slices"])
        slices.update(blueprint.get("dependencies") or ())
    return tuple(sorted(slices))


def _with_states(report: Report, numbers: Mapping[str, int]) -> Report:
    copies = [_copy_in(path, number) for path, number in numbers.items()]
    copies.sort(key=lambda copy: copy.version, reverse=True)
    damaged_file = cache(_damaged_file)
    readable = [copy for copy in copies if copy.version.digest != UNKNOWN_DIGEST]
    heads = intact_heads(readable, lambda copy: not damaged_file(copy.path))
    damaged = [copy for copy in copies if not heads or copy.version > heads[0].version]
    intact_digests = {head.version.digest for head in heads}
    return replace(
        report,
        versions=tuple(copy.version for copy in copies),
        told_heads=tuple(map(_with_details, heads)),
        damaged=frozenset(copy.version.digest for copy in damaged) - intact_digests,
        unreadable=tuple(
            f"{copy.path}/{damaged_file(copy.path) or MANIFEST} is damaged." for copy in damaged
        ),
    )


def _copy_in(path: str, number: int) -> Copy:
    manifest = read_json(f"{path}/{MANIFEST}")
    version = version_from(manifest)
    if not version or version.number != number:
        version = Version(number, "", UNKNOWN_DIGEST)
    return Copy(version, lineage_from(manifest), path=path)


def _with_details(copy: Copy) -> Copy:
    slices = slices_in(read_json(f"{copy.path}/{STATE}"))
    return replace(copy, slices=slices, is_discarded=Path(copy.path, DISCARDED).is_dir())


def _damaged_file(path: str) -> str:
    """Name a file of a saved state that is missing or has changed. Empty if there is none."""
    manifest = read_json(f"{path}/{MANIFEST}")
    if not fits(manifest, FILES):
        return MANIFEST
    for name, known in manifest["files"].items():
        file = Path(path, name)
        try:
            size = file.stat().st_size
            if not file.is_file() or size != known.get("size", size):
                return str(name)
            if size <= LARGEST_VERIFIED and checksum_of(file, "sha256") != known["sha256"]:
                return str(name)
        except (OSError, ValueError):
            return str(name)
    return ""


def survey(folder: str, cluster: str | None) -> Data:
    """Return ``saved_states`` of a HostState. ``cluster``: None on a host without a keeper.

    If a cluster has come back with an older state than its last, the next manifest notes that.
    """
    paths = sorted(glob(f"{escape(folder)}/*-????????T??????Z-*[0-9]"))
    manifests = [{**read_json(f"{path}/{MANIFEST}"), "path": path} for path in paths]
    states = [m for m in manifests if fits(m, HISTORY) and cluster in (None, m["cluster"])]
    if not states:
        return {}
    states.sort(key=lambda state: state["number"])
    return {
        "newest": states[-1]["path"],
        "format": _format(states[-1]),
        "passed_over": list(_damaged(states, paths)),
    }


def _format(state: Data) -> int:
    return int(state.get("format") or 1)


def _damaged(states: Sequence[Data], paths: Sequence[str]) -> Iterator[Data]:
    noted = {name for state in states for name in state.get("passed_over") or ()}
    for path in paths:
        if path.rpartition("/")[2] in noted:
            yield {"path": path, "number": path.rpartition("-")[2]}
