# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells from a node's files which of its copies of partitions are damaged.

A copy is a log. Aether writes the history of its owners beside it, before the first record. A log
with records and no history is the damage that Aether calls HISTORY_MISSING, and no request shows.
"""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path


def read_copy_logs(data_dir: str, node_id: str) -> dict[str, bool]:
    """Map STREAM:PARTITION to whether its log has a history. One with nothing is left out."""
    folder = Path(data_dir, "storage/ids", node_id, "data/stream-segments", node_id, "wal")
    has_history: dict[str, bool] = {}
    for log in folder.glob("*/*.wal"):
        stream = log.parent.name.partition("@")[0]
        identity = f"{stream}:{log.stem}"
        with suppress(FileNotFoundError):  # the copy has moved away
            has_records = log.stat().st_size > 0  # first, as the history precedes the records
            if log.with_suffix(".epochs").exists():
                has_history.setdefault(identity, True)
            elif has_records:
                has_history[identity] = False
    return has_history


def damaged_copies(data_dir: str, node_id: str) -> list[str]:
    logs = read_copy_logs(data_dir, node_id)
    return sorted(name for name, has_history in logs.items() if not has_history)
