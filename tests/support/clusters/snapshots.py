# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Takes the snapshots that run_rules.py compares: from simulated nodes, and from notes on disks."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from support.clusters.run_rules import Count, Note, Snapshot

OF_CLIENTS = ("artifact/", "blueprint/", "level/", "override", "target/", "threshold/")
OF_AETHER = "override/scaling-cooldown/"
EXTRAS = "aether-extra-instances"


def snapshot(cluster: Any, note_files: Iterable[Path] = ()) -> Snapshot:
    """Read a SimCluster's nodes without a request, so no fault hides them and no time passes."""
    running = {name: node for name, node in cluster.nodes.items() if not cluster._runs[name].done()}
    entries = [dict(node.store.entries) for node in running.values()]
    newest = {}
    for key, (value, _version) in sorted(_items(entries), key=lambda item: item[1][1]):
        newest[key] = value
    counts = {
        artifact: Count(target["instances"], _own_minimum(target))
        for artifact, target in _below(newest, "target/").items()
    }
    states = {member: entry["state"] for member, entry in _below(newest, "lifecycle/").items()}
    return Snapshot(
        counts=counts,
        writes=frozenset(filter(None, (_write(*item) for item in _items(entries)))),
        notes=read_notes(note_files, cluster.endpoints.values()),
        extras=_extras(_below(newest, "override/"), counts),
        off_duty=frozenset(member for member, state in states.items() if state != "ON_DUTY"),
        routes={name: _paths(node) for name, node in running.items()},
    )


def read_notes(files: Iterable[Path], endpoints: Iterable[str] = ()) -> dict[str, Note]:
    """Return the drains that have not ended. Of the copies of a note, the newest counts.

    ``endpoints``: of the cluster, if the files may be those of another one.
    """
    copies = list(map(_read, files))
    if own := set(endpoints):
        copies = [note for note in copies if own.intersection(note.get("endpoints", own))]
    copies.sort(key=lambda note: note.get("written", 0))
    newest = {note["node"]: note for note in copies if note.keys() >= {"node", "phase"}}
    return {member: _note(note) for member, note in newest.items() if note["phase"] != "ended"}


def _extras(overrides: Mapping[str, str], counts: Mapping[str, Count]) -> dict[str, int]:
    """Return the own counts of the slices that still run with a noted one."""
    noted = _document(overrides.get(EXTRAS, ""))
    return {
        artifact: wanted
        for artifact, (wanted, running) in noted.items()
        if artifact in counts and counts[artifact].instances == running != wanted
    }


def _items(entries: list[dict]) -> list[tuple[str, Any]]:
    return [item for of_node in entries for item in of_node.items()]


def _below(state: Mapping[str, Any], prefix: str) -> dict[str, Any]:
    present = {key: value for key, value in state.items() if value is not None}
    return {key.removeprefix(prefix): present[key] for key in present if key.startswith(prefix)}


def _own_minimum(target: Mapping[str, Any]) -> int:
    """A minimum that the autoscaler has set is nobody's wish. Such a slice has no owner."""
    return target["min"] if target["owner"] else 0


def _write(key: str, entry: tuple[Any, object]) -> tuple[str, object] | None:
    value, version = entry
    if key.startswith("lifecycle/"):  # only a request erases the host
        return (key, value["at"]) if value and value.get("host") == "" else None
    return (key, version) if key.startswith(OF_CLIENTS) and not key.startswith(OF_AETHER) else None


def _paths(node: Any) -> frozenset[str]:
    return frozenset(route["path"] for route in node.routes.shown().get("routes", ()))


def _read(file: Path) -> dict[str, Any]:
    try:
        return _document(file.read_text(errors="replace"))
    except OSError:
        return {}


def _document(text: str) -> dict[str, Any]:
    """Tests also damage notes."""
    try:
        document = json.loads(text)
    except ValueError:
        return {}
    return document if isinstance(document, dict) else {}


def _note(note: Mapping[str, Any]) -> Note:
    changes = note.get("restore", {}).items()
    return Note(
        is_held=bool(note.get("hold")) and note["phase"] == "drained",
        restores={a: Count(change["from"], change.get("minimum", 0)) for a, change in changes},
        lowered_to={a: change["to"] for a, change in changes},
    )
