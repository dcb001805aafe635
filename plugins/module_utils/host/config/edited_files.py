# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps a copy of a managed file that was edited on the host, before the collection replaces it."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from ...basics.files import read_json, replacing
from .configuration import HEAD

NOTHING_TO_LOSE = (b"", HEAD.encode())


@dataclass(frozen=True)
class Copy:
    original: str
    path: str

    def sentence(self) -> str:
        return f"{self.original} was edited on the host, and is replaced. Its copy: {self.path}"


def keep_copies(wanted: Mapping[str, str], record: str, is_dry_run: bool = False) -> list[Copy]:
    """Copy the files that have neither their ``wanted`` content nor one that a play has written.

    The file ``record`` has the checksums of those. It gets the wanted ones now, and keeps the
    present ones, because the play may end before it has replaced the files. Raises OSError.
    """
    written = read_json(record)
    copies = []
    for path, text in wanted.items():
        content = Path(path).read_bytes() if os.path.isfile(path) else b""
        present = _checksum(content)
        own = {_checksum(text.encode())}
        if present in written.get(path, ()):
            own.add(present)
        elif present not in own and content not in NOTHING_TO_LOSE:
            # Neither systemd nor a pattern such as *.yml reads this name.
            copy = Copy(path, f"{path}.edited-{present[:8]}~")
            copies.append(copy)
            if not is_dry_run:
                _write(copy.path, content)
        written[path] = sorted(own)
    if not is_dry_run and written != read_json(record):
        os.makedirs(os.path.dirname(record), exist_ok=True)
        _write(record, json.dumps(written).encode())
    return copies


def _checksum(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def _write(path: str, content: bytes) -> None:
    """Only root may read it: the original may have secrets."""
    with replacing(path, 0o600) as file:
        file.write(content)
