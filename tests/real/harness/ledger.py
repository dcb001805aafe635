# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The numbers of all writes that were sent, acknowledged or delivered. A file keeps them."""

from __future__ import annotations

import threading
from collections import defaultdict
from collections.abc import Iterable

from .bed import Bed


class Ledger:
    def __init__(self, bed: Bed) -> None:
        self._file = bed.memory / "writes.txt"
        self._lock = threading.Lock()
        self._numbers: dict[str, set[int]] = defaultdict(set)
        self._file.touch()
        for line in self._file.read_text().splitlines():
            kind, number = line.split()
            self._numbers[kind].add(int(number))

    def numbers(self, kind: str) -> set[int]:
        with self._lock:
            return set(self._numbers[kind])

    def add(self, kind: str, numbers: Iterable[int]) -> None:
        with self._lock, open(self._file, "a") as file:
            new = set(numbers) - self._numbers[kind]
            self._numbers[kind] |= new
            file.writelines(f"{kind} {number}\n" for number in sorted(new))

    def forget(self, kinds: Iterable[str]) -> None:
        with self._lock:
            for kind in kinds:
                self._numbers[kind] = set()
            entries = [(kind, n) for kind, numbers in self._numbers.items() for n in numbers]
            self._file.write_text("".join(f"{kind} {number}\n" for kind, number in entries))

    def new_number(self) -> int:
        number = max(self.numbers("sent"), default=0) + 1
        self.add("sent", [number])
        return number
