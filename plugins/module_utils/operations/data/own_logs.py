# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads which logs a node has opened. It reads from each of them, also from a leftover one."""

from __future__ import annotations

from typing import NamedTuple

from ...api.client import Client, Endpoint
from ...api.reading import COUNT, FLAG, LARGEST, Form, read
from ...archive.declarations import SYSTEM

RETENTION = "/api/v1/storage/retention"
OFFSET = Form("an offset", int, lambda value: -1 <= value <= LARGEST)
MOST_PARTITIONS = 20_000

Place = tuple[str, int]  # a stream, and the number of a partition


class OwnLog(NamedTuple):
    """``deleted_through``: the last offset that the node no longer has, or -1."""

    is_stopped: bool
    deleted_through: int


def read_own_logs(client: Client, endpoint: Endpoint) -> dict[Place, OwnLog]:
    """A row without ``wal`` stands for sealed records, from which the node reads nothing."""
    rows = read(client, endpoint, RETENTION).objects("partitions", MOST_PARTITIONS)
    return {
        (row.text("stream"), row.need("partition", COUNT)): OwnLog(
            bool(row.inner("wal").get("failStopped", FLAG)), row.need("reclaimedThrough", OFFSET)
        )
        for row in rows
        if row.inner("wal").plain and not row.text("stream").startswith(SYSTEM)
    }
