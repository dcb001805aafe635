# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks each member once for each write, and compares the answers with the history."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

from ..row import Row
from .connection import Connection
from .history import LONG_AGO, Entity, History, Reading, Record

READERS = 3  # threads for each member


class Reader:
    """After a read, the history expects what all members have agreed on."""

    def __init__(self, row: Row, history: History, safe_until: float) -> None:
        self.lost: list[float] = []  # when each write was acknowledged that is gone
        self._row = row
        self._history = history
        self._safe_until = safe_until
        self._hosts = list(row.bed.state.members.values())

    def read_entities(self, kind: str, entities: Sequence[Entity]) -> None:
        deadline = time.monotonic() + self._row.options.patience
        with ThreadPoolExecutor(READERS * len(self._hosts)) as workers:
            shares = [
                (host, workers.submit(self._read_share, host, entities[first::READERS], deadline))
                for host in self._hosts
                for first in range(READERS)
            ]
        answers: dict[str, dict[str, Reading | str]] = defaultdict(dict)
        for host, share in shares:
            for key, answer in share.result().items():
                answers[key][host] = answer
        wrong = sum(not self._judge_entity(entity, answers[entity.key]) for entity in entities)
        self._row.count_read_back(kind, wrong, len(entities))

    def read_records(self) -> None:
        streams = {host: self._read_stream(host) for host in self._hosts}
        records = list(self._history.records.items())
        wrong = sum(not self._judge_record(payload, record, streams) for payload, record in records)
        self._row.count_read_back("records", wrong, len(records))

    def _read_share(
        self, host: str, entities: Sequence[Entity], deadline: float
    ) -> dict[str, Reading | str]:
        with closing(Connection(self._row.bed, host)) as connection:
            return {entity.key: _read(connection, entity, deadline) for entity in entities}

    def _judge_entity(self, entity: Entity, answers: dict[str, Reading | str]) -> bool:
        reading, *others = set(answers.values())
        is_agreed = isinstance(reading, Reading) and not others
        is_right = is_agreed and entity.allows(reading, self._safe_until)
        if not is_right:
            shown = "; ".join(f"{host}: {str(answer)[:200]}" for host, answer in answers.items())
            expected = f"{entity.writes[-3:]} {entity.timer}"
            self._row.note_for_client(f"WRONG entity {entity.key} after {expected}: {shown}")
        if is_agreed:
            self.lost += entity.lost_writes(reading)
            entity.settle(reading)
        return is_right

    def _read_stream(self, host: str) -> dict[str, list[int]]:
        """Return the offsets of each payload."""
        with closing(Connection(self._row.bed, host)) as connection:
            payloads, answer = connection.read_records(0)
        if answer.status != 200:
            self._row.faults.append(f"the stream cannot be read: {answer}")
        offsets = defaultdict(list)
        for offset, payload in payloads.items():
            offsets[payload].append(offset)
        return offsets

    def _judge_record(
        self, payload: str, record: Record, streams: dict[str, dict[str, list[int]]]
    ) -> bool:
        answers = {host: stream.get(payload, []) for host, stream in streams.items()}
        offsets, *others = answers.values()
        is_agreed = all(other == offsets for other in others)
        is_right = is_agreed and record.allows(offsets, self._safe_until)
        if not is_right:
            self._row.note_for_client(f"WRONG record {payload} after {record}: offsets {answers}")
        if is_agreed and not offsets and record.acknowledged_at is not None:
            self.lost.append(record.acknowledged_at)
        if is_right and offsets:
            self._history.records[payload] = Record(LONG_AGO, offsets[0])
        elif is_right:
            self._history.records[payload] = Record()
        return is_right


def _read(connection: Connection, entity: Entity, deadline: float) -> Reading | str:
    """Return what the member says of the entity, or why it says nothing."""
    if time.monotonic() > deadline:
        return "no time was left to ask"
    answer = connection.post("entity/get", {"orderId": entity.key})
    fields = answer.fields
    if fields.get("outcome") == "found":
        return Reading(fields["amount"], fields.get("status", ""), fields["expiries"])
    return Reading(None) if fields.get("outcome") == "absent" else str(answer)
