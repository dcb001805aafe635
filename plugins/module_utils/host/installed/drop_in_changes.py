# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the drop-ins that have changed since a node started. A reload does not apply them."""

from __future__ import annotations

import json
from collections.abc import Sequence

from ...basics.errors import Data
from ...basics.files import read_json, replacing
from ..config.description import unit_digests
from ..notes.notes import DROP_INS
from ..notes.pending_files import invocation_of
from ..system.machine import read_text
from ..system.unit import drop_ins


def read_at_start(present: Sequence[Data]) -> list[str]:
    """List the paths of the drop-ins whose change is a reason for a restart."""
    return [drop_in["path"] for drop_in in present if _counts(drop_in)]


def _counts(drop_in: Data) -> bool:
    path = drop_in["path"]
    is_applied = "/system.control/" in path  # by systemctl set-property
    # Packages update these, and LXC writes its own again at each reload.
    is_of_system = "/service.d/" in path and not path.startswith("/etc/")
    return bool(drop_in["environment"]) or not (is_applied or is_of_system)


def note_start(service: str) -> None:
    """Remember the drop-ins of the present start: dates show no file that was removed or moved."""
    invocation = invocation_of(service)
    if invocation:
        note = {"invocation": invocation, "files": _described(read_at_start(drop_ins(service)))}
        with replacing(DROP_INS % service, durable=False) as file:
            file.write(json.dumps(note).encode())


def changed_since_note(service: str, paths: Sequence[str]) -> list[str] | None:
    """List those that were added, changed or removed. None if no playbook has noted this start."""
    note = read_json(DROP_INS % service)
    if not note or note.get("invocation") != invocation_of(service):
        return None
    before = note["files"]
    now = _described(paths)
    return sorted(path for path in {*before, *now} if before.get(path) != now.get(path))


def _described(paths: Sequence[str]) -> Data:
    return {path: unit_digests(read_text(path)) for path in paths}
