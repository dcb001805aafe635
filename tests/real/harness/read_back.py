# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads every write that was acknowledged since the cluster was formed."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from . import proxy
from .applications import read_entity, read_records
from .bed import Bed
from .deliveries import Deliveries
from .ledger import Ledger

WRITES = ("entities", "records", "messages")
PATIENCE = 30  # seconds in which a read that fails is repeated


def read_back(bed: Bed, ledger: Ledger, failures: Path) -> dict[str, dict[str, int]]:
    address = proxy.address(bed)
    deadline = time.monotonic() + PATIENCE
    missing = {kind: ledger.numbers(kind) for kind in WRITES}
    answers: dict[int, str] = {}
    only_in_log: set[int] = set()

    def lacks_entity(number: int) -> bool:
        if time.monotonic() > deadline + PATIENCE:
            answers.setdefault(number, "no time was left to ask")
            return True
        answer = read_entity(address, number)
        answers[number] = str(answer)
        return answer.fields.get("amount") != number

    def read_again() -> None:
        numbers = sorted(missing["entities"])
        with ThreadPoolExecutor(12) as workers:
            lacks = dict(zip(numbers, workers.map(lacks_entity, numbers)))
        missing["entities"] = {number for number in numbers if lacks[number]}
        if missing["records"]:
            missing["records"] -= read_records(address)
        if missing["messages"] - ledger.numbers("delivered"):
            Deliveries(bed, ledger).ask_all()
        missing["messages"] -= ledger.numbers("delivered")
        if missing["messages"]:
            only_in_log.update(missing["messages"] & Deliveries(bed, ledger).in_log())
            missing["messages"] -= only_in_log

    read_again()
    at_first = {kind: len(numbers) for kind, numbers in missing.items()}
    while any(missing.values()) and time.monotonic() < deadline:
        time.sleep(1)
        read_again()
    with open(failures, "a") as file:
        file.writelines(f"ONLY IN THE LOG messages {number}\n" for number in sorted(only_in_log))
        for kind, numbers in missing.items():
            for number in sorted(numbers):
                answer = answers[number] if kind == "entities" else ""
                file.write(f"MISSING {kind} {number} {answer}\n")
    return {
        kind: {
            "missing": len(missing[kind]),
            "missing_at_first": at_first[kind],
            "acknowledged": len(ledger.numbers(kind)),
        }
        for kind in WRITES
    }
