# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Remembers what a running node has started with, when files are written for its next start."""

from __future__ import annotations

import json
import os

from ..basics.errors import Data
from ..basics.files import read_json, replacing
from .notes import PENDING


def invocation_of(service: str) -> str:
    """Return systemd's id of the present start. Empty if the service does not run."""
    try:
        return os.readlink(f"/run/systemd/units/invocation:{service}.service")
    except OSError:
        return ""


def originals(service: str) -> Data:
    """By path, the replaced files as written_files.py keeps them. Empty after another start."""
    note = read_json(PENDING % service)
    is_current = invocation_of(service) in ("", note.get("invocation"))
    return note.get("files", {}) if is_current else {}


def remember(service: str, replaced: Data) -> None:
    """Of a file that is replaced twice, the first content counts."""
    invocation = invocation_of(service)
    if invocation and replaced:
        note = {"invocation": invocation, "files": {**replaced, **originals(service)}}
        with replacing(PENDING % service, durable=False) as file:
            file.write(json.dumps(note).encode())


def forget(service: str) -> None:
    if os.path.exists(PENDING % service):
        os.unlink(PENDING % service)
