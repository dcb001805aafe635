# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The row with a stream that no slice declares."""

from __future__ import annotations

import json
import uuid
from contextlib import suppress
from typing import Any

from .. import nodes
from ..bed import Bed, RowFailed
from ..row import Row
from .outages import cut_and_wait
from .trial import trial_of

STREAM = "/api/v1/streams/org.example/audit/1.0.0"
BATCH = 100
FILLED = 10_100  # records; the archive keeps the last 10,000


def power_cut_with_api_stream(row: Row) -> None:
    bed = row.bed
    with trial_of(row) as trial:
        first = trial.hosts[0]
        _post(bed, first, STREAM, {"partitions": 1})
        row.wait_for(lambda: nodes.fault_of_copies(bed))
        written: dict[int, str] = {}

        def fill() -> str:
            written.clear()
            with suppress(RowFailed):  # a busy node answers too late
                written.update(_publish(bed, first))
            return "" if max(written, default=0) >= FILLED else "the stream is not full"

        row.wait_for(fill, pause=0)
        row.figures["first_offset"] = min(written)
        cut_and_wait(trial)
        path = f"{STREAM}/events?fromOffset={min(written)}&maxEvents={len(written)}"
        for host in trial.hosts:
            events = nodes.get(bed, host, path).get("events", [])
            if {event["offset"]: event["payload"] for event in events} != written:
                row.faults.append(f"{host} shows {len(events)} of {len(written)} records")
        offset = _post(bed, first, f"{STREAM}/publish", {"data": "next"})["offset"]
        if offset != max(written) + 1:
            row.faults.append(f"the record after {max(written)} has the offset {offset}")


def _publish(bed: Bed, host: str) -> dict[int, str]:
    """Write a batch, and return its records by their offsets."""
    records = [uuid.uuid4().hex for _record in range(BATCH)]
    answer = _post(bed, host, f"{STREAM}/publish-batch", [{"data": data} for data in records])
    return {outcome["offset"]: data for data, outcome in zip(records, answer["outcomes"])}


def _post(bed: Bed, host: str, path: str, body: Any) -> Any:
    status, text = nodes.ask(bed, host, path, body)
    if not 200 <= status < 300:
        raise RowFailed(f"POST {path} has got {status}: {text}")
    return json.loads(text)
