# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks each member once for every write that was acknowledged since the cluster was formed."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from .bed import Bed
from .data.connection import Connection
from .data.watch import passes_health_check
from .deliveries import Deliveries
from .ledger import Ledger

WRITES = ("entities", "records", "messages")
DELIVERY_PATIENCE = 30  # seconds; a message reaches its subscriber after its write


def read_back(bed: Bed, ledger: Ledger, failures: Path) -> dict[str, dict[str, int]]:
    """A write is missing if any member that gets traffic lacks it, or if none gets traffic."""
    hosts = [host for host in bed.state.members.values() if passes_health_check(bed.pool.ip(host))]
    with ThreadPoolExecutor(len(hosts) or 1) as workers:
        found = workers.map(lambda host: _wrong_answers(bed, host, ledger), hosts)
        wrong = [answer for answers in found for answer in answers]
    if not hosts:
        wrong = [(kind, n, "no member is ready") for kind in WRITES for n in ledger.numbers(kind)]
    wrong += [("messages", number, "") for number in _undelivered(bed, ledger)]
    with open(failures, "a") as file:
        file.writelines(f"MISSING {kind} {number} {text}\n" for kind, number, text in sorted(wrong))
    return {
        kind: {
            "missing": len({number for other, number, _text in wrong if other == kind}),
            "acknowledged": len(ledger.numbers(kind)),
            "members": len(hosts),
        }
        for kind in WRITES
    }


def fault_of_entity(connection: Connection, number: int) -> str:
    answer = connection.post("entity/get", {"orderId": f"k{number}"})
    return "" if answer.fields.get("amount") == number else str(answer)


def _wrong_answers(bed: Bed, host: str, ledger: Ledger) -> list[tuple[str, int, str]]:
    wrong = []
    with closing(Connection(bed, host)) as connection:
        for number in ledger.numbers("entities"):
            if fault := fault_of_entity(connection, number):
                wrong.append(("entities", number, fault))
        if records := ledger.numbers("records"):
            payloads, answer = connection.read_records(0)
            shown = {int(payload) for payload in payloads.values() if payload.isdecimal()}
            wrong += [("records", number, str(answer)) for number in records - shown]
    return wrong


def _undelivered(bed: Bed, ledger: Ledger) -> set[int]:
    deadline = time.monotonic() + DELIVERY_PATIENCE
    deliveries = Deliveries(bed, ledger)
    missing = ledger.numbers("messages") - ledger.numbers("delivered")
    while missing and time.monotonic() < deadline:
        deliveries.ask_all()
        missing -= ledger.numbers("delivered") | deliveries.in_log()
        time.sleep(1 if missing else 0)
    return missing
