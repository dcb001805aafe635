# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notes which durable messages have reached their subscriber.

No request reads a topic's log, and the subscriber remembers its messages only while it runs. So
it is asked directly after each message. One that it gets while its node drains is looked for
in the files of the topic's log instead.
"""

from __future__ import annotations

import re
import threading
from concurrent.futures import ThreadPoolExecutor

from .applications import read_deliveries
from .bed import Bed
from .ledger import Ledger
from .proxy import APPLICATION_PORT

SEARCH_LOG = (
    "cd /var/lib/aether; cd storage/ids/$(tail -n 1 used-ids)/data/stream-segments/*/wal"
    " && grep -aoh 'order-[0-9]*[.]' topic:*order-events*/0.wal || true"
)


class Deliveries:
    def __init__(self, bed: Bed, ledger: Ledger) -> None:
        self._bed = bed
        self._ledger = ledger
        self._subscriber: str | None = None
        self._asking_all = threading.Lock()

    def look_for(self, number: int) -> None:
        if self._subscriber and number in self._ask(self._subscriber):
            return
        if self._asking_all.acquire(blocking=False):
            try:
                self.ask_all()
            finally:
                self._asking_all.release()

    def ask_all(self) -> None:
        hosts = list(filter(self._bed.pool.powered, self._bed.state.used_hosts))
        with ThreadPoolExecutor(8) as workers:
            newest = [max(numbers, default=0) for numbers in workers.map(self._ask, hosts)]
        if any(newest):
            self._subscriber = hosts[newest.index(max(newest))]

    def in_log(self) -> set[int]:
        """Return the messages that the topic's log has on a running member."""
        numbers = set()
        for host in self._bed.state.members.values():
            if self._bed.pool.powered(host):
                found = self._bed.pool.exec(host, "sh", "-c", SEARCH_LOG).stdout
                numbers.update(map(int, re.findall(r"order-(\d+)", found)))
        return numbers

    def _ask(self, host: str) -> set[int]:
        numbers = read_deliveries(f"{self._bed.pool.ip(host)}:{APPLICATION_PORT}")
        self._ledger.add("delivered", numbers)
        return numbers
