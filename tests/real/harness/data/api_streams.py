# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The row with a stream that no slice declares."""

from __future__ import annotations

import json
from typing import Any

from .. import nodes
from ..bed import Bed, RowFailed
from ..row import Row
from .outages import cut_and_wait
from .trial import trial_of

STREAM = "/api/v1/streams/org.example/audit/1.0.0"
BATCH = 50
BATCHES = 4


def power_cut_with_api_stream(row: Row) -> None:
    bed = row.bed
    with trial_of(row) as trial:
        first = trial.hosts[0]
        _post(bed, first, STREAM, {"partitions": 1})
        row.wait_for(lambda: nodes.fault_of_copies(bed))
        written = {}
        for batch in range(BATCHES):
            records = [f"{row.log.stem} {batch}.{number}" for number in range(BATCH)]
            answer = _post(bed, first, f"{STREAM}/publish-batch", [{"data": r} for r in records])
            for record, outcome in zip(records, answer["outcomes"]):
                written[outcome["offset"]] = record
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


def _post(bed: Bed, host: str, path: str, body: Any) -> Any:
    status, text = nodes.ask(bed, host, path, body)
    if not 200 <= status < 300:
        raise RowFailed(f"POST {path} has got {status}: {text}")
    return json.loads(text)
