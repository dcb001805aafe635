# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entries of scheduled tasks and of consumers of streams (docs/product.md 9)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .answers import Failure
from .http import Request
from .state import Table

if TYPE_CHECKING:
    from .node import Node


def register(node: Node, artifact: str, bindings: list[Table]) -> None:
    """An instance has started. A pause stays."""
    entries = dict(node.state.handlers)
    for binding in bindings:
        entry = {"configSection": binding["config"], "artifact": artifact}
        entry["method"] = binding.get("method", "")
        name = "/".join([binding["category"], *entry.values()])
        entries.setdefault(name, entry)
    node.write(handlers=entries)


def unregister(node: Node, unloaded: set[str]) -> None:
    """``unloaded``: slices of which an instance has left a living node."""
    entries = {}
    for name, entry in node.state.handlers.items():
        is_fragile = name.startswith("stream/") and node.switches.loses_consumers
        is_lost = is_fragile and entry["artifact"] in unloaded
        if entry["artifact"] in node.state.instances and not is_lost:
            entries[name] = entry
    node.write(handlers=entries)


def tasks(node: Node, request: Request) -> Table:
    listed = [{"paused": False, **entry} for entry in _listed(node, "scheduled/")]
    return {"tasks": listed, "activeTimers": sum(not task["paused"] for task in listed)}


def consumers(node: Node, request: Request) -> Table:
    listed = _listed(node, "stream/")
    return {"consumers": listed, "attachedSubscriptions": len(listed)}


def groups(node: Node, request: Request, address: str) -> Table:
    """Return the groups that consume a topic. No slice of this node consumes anything."""
    if f"topic:{address}" not in node.state.streams:
        raise Failure(404, f"Unknown topic {address}")
    return {"node": node.id, "cursorReportFailures": 0, "groups": []}


def pause(node: Node, request: Request, *names: str) -> Table:
    return _set_paused(node, names, True)


def resume(node: Node, request: Request, *names: str) -> Table:
    return _set_paused(node, names, False)


def _set_paused(node: Node, names: tuple[str, ...], paused: bool) -> Table:
    name = "/".join(["scheduled", *names])
    entries = node.state.handlers
    if name not in entries:
        raise Failure(500, "Scheduled task not found")
    node.write(handlers={**entries, name: dict(entries[name], paused=paused)})
    return {"success": True}


def _listed(node: Node, prefix: str) -> list[Table]:
    return [entry for name, entry in sorted(node.state.handlers.items()) if name.startswith(prefix)]
