# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The row that compares the forecast of the heap's end with what the heaps really keep."""

from __future__ import annotations

import re
import time
from contextlib import closing

from ..bed import Bed, RowFailed
from ..row import Row
from .connection import Connection

ENTITIES, SIZE = 200, 10_000  # 2 MB
WRITING = 300  # seconds, with one change in each
HEAP = 512 * 2**20
TOLERANCE = 0.25
TOTAL = re.compile(r"Total +\d+ +(\d+)")


def forecast(row: Row) -> None:
    """The truth is the line through two full collections, up to a heap that is all used."""
    bed = row.bed
    with closing(Connection(bed, next(iter(bed.state.members.values())))) as connection:
        for number in range(ENTITIES):
            entity = {"orderId": f"big{number}", "status": f"{number:05}" * (SIZE // 5)}
            connection.post("entity/create", {**entity, "amount": number})
        began = time.monotonic()
        before = _live_bytes(bed)
        for second in range(WRITING):
            change = {"orderId": f"big{second % ENTITIES}", "amount": second}
            connection.post("entity/update", change)
            time.sleep(max(0, began + second + 1 - time.monotonic()))
        row.play("status")
        seconds = time.monotonic() - began
        after = _live_bytes(bed)
        for number in range(ENTITIES):  # they would fill the heaps in later rows, too
            connection.post("entity/delete", {"orderId": f"big{number}"})
    truth = min((HEAP - after[h]) / (after[h] - before[h]) * seconds / 60 for h in after)
    output = " ".join(re.sub(r"(?m)^\S+ +\S+ ", "", row.log.read_text()).split())
    said = re.search(r"is full in about (\d+) (minutes|hours)", output)
    if not said:
        raise RowFailed("status has no forecast")
    minutes = int(said[1]) * (60 if said[2] == "hours" else 1)
    row.figures.update(forecast_minutes=minutes, true_minutes=round(truth))
    if abs(minutes - truth) > TOLERANCE * truth:
        raise RowFailed("The forecast is too far from the truth")


def _live_bytes(bed: Bed) -> dict[str, int]:
    live = {}
    for host in bed.state.members.values():
        since = time.time() - 1
        bed.pool.exec(host, "pkill", "-QUIT", "--exact", "java")
        while not (total := TOTAL.search(bed.journal(host, since))):
            if time.time() > since + 30:
                raise RowFailed(f"The journal of {host} has no histogram")
            time.sleep(1)
        live[host] = int(total[1])
    return live
