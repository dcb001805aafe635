# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The history of a log: which owner has written from which offset on."""

from __future__ import annotations

import zlib
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from .errors import ArchiveError

HEADER = "aether-append-log-epochs v2"
# Where the three numbers of an epoch stand in its token, by the token's first part.
NUMBERS = {"o": slice(1, 4), "u": slice(2, 5), "b": slice(2, 5)}


class Epoch(NamedTuple):
    token: str
    start: int

    @property
    def rank(self) -> tuple[int, ...]:
        parts = self.token.split(".")
        return tuple(map(int, parts[NUMBERS[parts[0]]]))


History = Sequence[Epoch]
OLDEST = Epoch("o.0.0.1", 0)  # any owner of a new cluster is later


def read_history(path: Path) -> History:
    """Return the epochs in the file, or none if it is missing. Raises ArchiveError."""
    try:
        text = path.read_text(encoding="ascii", errors="replace")
    except FileNotFoundError:
        return ()
    rows = [line.split() for line in text.splitlines()[1:-1]]
    try:
        history = tuple(Epoch(token, int(start)) for token, start in rows)
        if text == history_text(history) and all(len(epoch.rank) == 3 for epoch in history):
            return history
    except (KeyError, ValueError):
        pass
    raise ArchiveError(f"{path} is damaged, or has a format that this collection does not know.")


def history_text(history: History) -> str:
    body = "".join([f"{HEADER}\n", *(f"{token} {start}\n" for token, start in history)])
    return f"{body}crc {zlib.crc32(body.encode()):x}\n"


def before(history: History, end: int) -> History:
    """Return the epochs that have a record below the offset ``end``."""
    return tuple(epoch for epoch in history if epoch.start < end)


def last_rank(history: History) -> tuple[int, ...]:
    return history[-1].rank if history else ()


def shared_end(one: History, other: History, end: int) -> int:
    """Return the first offset that the two attribute to different owners, at most ``end``."""
    for offset in sorted({epoch.start for epoch in (*one, *other) if epoch.start < end}):
        owners = [before(history, offset + 1)[-1:] for history in (one, other)]
        if all(owners) and owners[0][0].token != owners[1][0].token:
            return offset
    return end
