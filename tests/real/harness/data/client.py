# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A client without retries that writes to the members whose keepers are ready."""

from __future__ import annotations

import itertools
import random
import threading
import time
from collections import defaultdict
from collections.abc import Callable

from ..applications import KINDS, Answer
from ..row import Row
from .connection import Connection
from .history import Entity, History, Record, Timer, Write
from .watch import Watch

RATES = {"entities": 6, "records": 2, "messages": 2}  # writes a second
OPERATIONS = ("create", "change", "create", "timer", "change", "create", "delete", "change")
SMALL = 16  # bytes of an entity's status
TIMER_SECONDS = (3, 30)
REAL_OUTAGE = 5  # seconds; the keepers' own restart is shorter
LOOKS = 10  # for a message at its subscriber, 20 ms apart


class Client:
    def __init__(self, row: Row, history: History, watch: Watch) -> None:
        self.kinds = [KINDS[name] for name in row.bed.state.applications if KINDS[name] in RATES]
        self.sent_at: dict[int, float] = {}  # of this row's messages
        self.messages: dict[int, float] = {}  # when each of them was acknowledged
        self.changeable: list[Entity] = []
        self._row = row
        self._history = history
        self._watch = watch
        self._outcomes: dict[str, list[bool]] = defaultdict(list)
        self._numbers = threading.Lock()
        self._chance = random.Random(row.options.seed)
        self._operations = itertools.cycle(OPERATIONS)
        self._next_offset = 0
        self._own = threading.local()
        self._finished = threading.Event()
        self._writers = [threading.Thread(target=self._run, args=(kind,)) for kind in self.kinds]

    def __enter__(self) -> Client:
        for writer in self._writers:
            writer.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self.stop()

    def stop(self) -> None:
        self._finished.set()
        for writer in self._writers:
            writer.join()

    def counts(self) -> dict[str, dict[str, int]]:
        return {
            kind: {"failed": outcomes.count(False), "total": len(outcomes)}
            for kind, outcomes in self._outcomes.items()
        }

    def connection_to(self, host: str) -> Connection:
        """Return this thread's connection."""
        connections = vars(self._own)
        if host not in connections:
            connections[host] = Connection(self._row.bed, host)
        return connections[host]

    def create(self, connection: Connection, size: int = SMALL) -> Entity | None:
        """Return the new entity, if it was acknowledged."""
        number = self._new_number()
        entity = self._history.entities[f"e{number}"] = Entity(f"e{number}", size)
        body = {"status": entity.status, "amount": number}
        return entity if self._write(connection, entity, "create", body) else None

    def change(self, connection: Connection, entity: Entity) -> bool:
        return self._write(connection, entity, "update", {"amount": self._new_number()})

    def delete(self, connection: Connection, entity: Entity) -> bool:
        return self._write(connection, entity, "delete", {})

    def publish_record(self, connection: Connection) -> bool:
        """Aether's answer has no offset, so a read follows."""
        payload = f"r{self._new_number()}"
        record = self._history.records[payload] = Record()
        answer = connection.post("stream/publish", {"payload": payload})
        if not self._count("records", payload, answer.status == 200, answer):
            return False
        record.acknowledged_at = time.time()
        for offset, found in connection.read_records(self._next_offset)[0].items():
            self._next_offset = offset + 1
            known = self._history.records.get(found)
            if known and known.acknowledged_at is not None and known.offset is None:
                known.offset = offset
        return True

    def publish_message(self, connection: Connection) -> bool:
        number = self._new_number()
        self.sent_at[number] = time.time()
        order = {"orderId": f"order-{number}.", "sequence": number}
        answer = connection.post("durable-topic/publish-order", order)
        if not self._count("messages", number, answer.status == 200, answer):
            return False
        self.messages[number] = time.time()
        self._look_for(number)
        return True

    def _look_for(self, number: int) -> None:
        """Ask the subscriber at once, because it may end before the watch asks again."""
        deliveries = self._watch.deliveries
        for _ in range(LOOKS):
            host = deliveries.subscriber
            if not host or not self._row.bed.pool.powered(host) or number in deliveries.counts():
                return
            time.sleep(0.02)
            deliveries.ask(self.connection_to(host))

    def _run(self, kind: str) -> None:
        writers: dict[str, Callable[[Connection], object]] = {
            "entities": self._write_some_entity,
            "records": self.publish_record,
            "messages": self.publish_message,
        }
        while not self._finished.is_set():
            began = time.monotonic()
            if hosts := self._watch.ready_hosts():
                writers[kind](self.connection_to(self._chance.choice(hosts)))
            self._finished.wait(began + 1 / RATES[kind] - time.monotonic())

    def _write_some_entity(self, connection: Connection) -> None:
        operation = next(self._operations)
        if operation == "create" or not self.changeable:
            if entity := self.create(connection):
                self.changeable.append(entity)
            return
        entity = self.changeable.pop(self._chance.randrange(len(self.changeable)))
        if operation == "delete":
            self.delete(connection, entity)
        elif operation == "timer" and not self._has_seen_outage():
            self._set_timer(connection, entity)
        elif self.change(connection, entity):
            self.changeable.append(entity)

    def _has_seen_outage(self) -> bool:
        """Later timers prove nothing, and the row would have to wait for them."""
        outage = self._watch.longest_outage()
        return outage is not None and outage.seconds > REAL_OUTAGE

    def _set_timer(self, connection: Connection, entity: Entity) -> None:
        seconds = self._chance.randint(*TIMER_SECONDS)
        entity.timer = Timer(time.time() + seconds)
        body = {"orderId": entity.key, "delayMillis": seconds * 1000, "token": ""}
        answer = connection.post("entity/schedule-timer", body)
        is_acknowledged = answer.fields.get("outcome") == "scheduled"
        if self._count("entities", f"timer of {entity.key}", is_acknowledged, answer):
            entity.timer = Timer(time.time() + seconds, time.time())

    def _write(self, connection: Connection, entity: Entity, verb: str, body: dict) -> bool:
        write = Write(body.get("amount"))
        entity.writes.append(write)
        answer = connection.post(f"entity/{verb}", {"orderId": entity.key, **body})
        if answer.fields.get("outcome") == f"{verb}d":
            write.acknowledged_at = time.time()
        return self._count("entities", f"{verb} {entity.key}", bool(write.acknowledged_at), answer)

    def _count(self, kind: str, what: object, is_acknowledged: bool, answer: Answer) -> bool:
        self._outcomes[kind].append(is_acknowledged)
        if not is_acknowledged:
            self._row.note_for_client(f"{kind} {what}: {answer}")
        return is_acknowledged

    def _new_number(self) -> int:
        with self._numbers:
            return self._row.ledger.new_number()
