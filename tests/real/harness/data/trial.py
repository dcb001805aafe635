# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The frame of each row with data: write, let the fault happen, and check what is left."""

from __future__ import annotations

import contextlib
import math
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

from .. import faults, nodes, proxy
from ..applications import send
from ..bed import RowFailed
from ..row import Row
from .client import Client
from .connection import Connection
from .history import History, wrong_repeats
from .reader import Reader
from .watch import Watch

MAY_REPEAT = 10  # seconds before the fault, whose messages may come twice
WRITING = 15  # seconds before a fault, so that some messages are older than that
TIMER_GRACE = 5  # seconds; Aether looks for due timers once a second
DELIVERY_PATIENCE = 30  # seconds


@contextlib.contextmanager
def trial_of(row: Row) -> Iterator[Trial]:
    """Run the client during the block, which brings the cluster back. Then check the data."""
    history = History.load(row.bed.history)
    row.is_readable = False
    with Watch(row.bed) as watch:
        trial = Trial(row, history, watch)
        try:
            trial.begin()
            with trial.client:
                yield trial
            trial.check()
        finally:
            history.save(row.bed.history)
            row.sent = row.sent or trial.client.counts()
    row.is_readable = True


class Trial:
    def __init__(self, row: Row, history: History, watch: Watch) -> None:
        self.row = row
        self.history = history
        self.watch = watch
        self.client = Client(row, history, watch)
        self.fault_at = math.inf
        self.may_lose = 0  # seconds before the fault
        self.clean_up: Callable[[], None] = lambda: None  # runs after the reads
        self._began = time.time()
        self._earlier_deliveries: Counter[int] = Counter()

    @property
    def hosts(self) -> list[str]:
        return list(self.row.bed.state.members.values())

    def begin(self) -> None:
        self.wait_until_ready()
        if "messages" in self.client.kinds:
            self._ask_subscribers()
        self._earlier_deliveries = self.watch.deliveries.counts()
        self._began = time.time()

    def write_for(self, seconds: float = WRITING) -> None:
        """Wait until the client has run for so long."""
        if self.client.kinds:
            time.sleep(max(0, self._began + seconds - time.time()))

    def note_fault(self, moment: float) -> None:
        """Only the first fault of a row counts."""
        self.fault_at = min(self.fault_at, moment)
        self.row.figures["timers_pending"] = self.history.count_pending_timers(self.fault_at)

    def cut_power(self) -> None:
        """Switch all members off at once. Their journals are in memory, so those are kept first."""
        bed = self.row.bed
        bed.keep_journals(self.row.log, self.row.began, self.hosts)
        self.row.note("the power is cut")
        moment = time.time()
        with ThreadPoolExecutor(len(self.hosts)) as workers:
            list(workers.map(bed.pool.kill, self.hosts))
        self.note_fault(moment)

    def boot(self, hosts: list[str]) -> float:
        """Switch the hosts on, and return when that began."""
        moment = time.time()
        for host in hosts:
            self.row.bed.pool.boot(host, wait=False)
        return moment

    def wait_until_ready(self) -> None:
        since = time.time()

        def fault() -> str:
            unready = sorted(set(self.hosts) - set(self.watch.ready_hosts(since)))
            return f"/ready does not answer 200 on {', '.join(unready)}" if unready else ""

        self.row.wait_for(fault)

    def wait_until_back(self, figure: str, since: float, goal: float | None = None) -> None:
        """Wait until all keepers are ready, and note the seconds from ``since`` until they were."""
        self.wait_until_ready()
        seconds = round(self.watch.all_ready_at(self.hosts, since) - since, 1)
        self.row.figures[figure] = seconds
        if goal and seconds > goal:
            self.row.figures["SLOWER_THAN"] = goal

    def wait_after_outage(self, goal: float | None = None) -> None:
        """Take the longest outage as the fault, and note the downtime."""
        outage = self.watch.longest_outage()
        if outage is None:
            raise RowFailed("The cluster has not stopped")
        self.note_fault(outage.began)
        self.wait_until_back("downtime", outage.began, goal)

    def check(self) -> None:
        """Read everything once, write again, and let a member crash."""
        row, kinds = self.row, self.client.kinds
        row.sent = self.client.counts()
        back_at = time.time()
        safe_until = self.fault_at - self.may_lose if self.may_lose else math.inf
        reader = Reader(row, self.history, safe_until)
        entities = list(self.history.entities.values())
        if "entities" in kinds:
            reader.read_entities("entities", [entity for entity in entities if not entity.timer])
        if "records" in kinds:
            reader.read_records()
        with row.going_on(), row.timed("then_writable_after"):
            row.wait_for(self._fault_of_new_writes)
        if timed := [entity for entity in entities if entity.timer]:
            last_due = max(back_at, *(entity.timer.due_at for entity in timed))
            time.sleep(max(0, last_due + TIMER_GRACE - time.time()))
            reader.read_entities("timers", timed)
        lost_messages = self._check_messages(safe_until, back_at) if "messages" in kinds else []
        if self.may_lose:
            oldest = min([*reader.lost, *lost_messages], default=self.fault_at)
            row.figures["lost_last_seconds"] = round(self.fault_at - oldest, 1)
        self.clean_up()
        row.wait_until_whole()
        if row.options.crash:
            self._crash_a_member()

    def _fault_of_new_writes(self) -> str:
        client = self.client
        writers = {
            "entities": client.create,
            "records": client.publish_record,
            "messages": client.publish_message,
        }
        for host in self.hosts:
            for kind in client.kinds:
                if not writers[kind](client.connection_to(host)):
                    return f"{host} takes no {kind}"
        if "test-echo" not in self.row.bed.state.applications:
            return ""
        is_answered, answer = send(proxy.address(self.row.bed), "requests", 0)
        return "" if is_answered else f"test-echo does not answer: {answer}"

    def _check_messages(self, safe_until: float, back_at: float) -> list[float]:
        """Return when each message was acknowledged that no subscriber has got.

        The topic keeps its order. So all repeats have come when the newest message has.
        """
        row, messages = self.row, self.client.messages
        deadline = time.monotonic() + DELIVERY_PATIENCE
        newest = max(messages, default=None)
        while newest not in self.watch.deliveries.counts() and time.monotonic() < deadline:
            time.sleep(0.2)
        self._ask_subscribers()
        counts = self.watch.deliveries.counts() - self._earlier_deliveries
        lost = {number: at for number, at in messages.items() if number not in counts}
        missing = [number for number, at in lost.items() if not safe_until < at < back_at]
        for number in missing:
            row.note_for_client(f"MISSING message {number}, {self._age(messages[number])}")
        row.count_read_back("messages", len(missing), len(messages))
        self._check_repeats(counts)
        return list(lost.values())

    def _check_repeats(self, counts: Counter[int]) -> None:
        sent_at = self.client.sent_at
        repeated = {number for number in counts if counts[number] > 1 or number not in sent_at}
        wrong = wrong_repeats(repeated, sent_at, self.fault_at - self.may_lose - MAY_REPEAT)
        self.row.figures["came_twice"] = len(repeated)
        for number in sorted(wrong):
            age = self._age(sent_at[number]) if number in sent_at else "of an earlier row"
            self.row.note_for_client(f"REPEATED message {number}, {age}")
        if wrong:
            self.row.faults.append(f"{len(wrong)} older messages came twice")

    def _age(self, moment: float) -> str:
        return f"{self.fault_at - moment:.1f} s before the fault"

    def _ask_subscribers(self) -> None:
        for host in self.hosts:
            with contextlib.closing(Connection(self.row.bed, host)) as connection:
                self.watch.deliveries.ask(connection)

    def _crash_a_member(self) -> None:
        row = self.row
        host, node_id = faults.victim(row)
        faults.kill_node(row.bed, host)
        with row.timed("crashed_member_back_after"):
            row.wait_for(lambda: faults.fault_of_return(row.bed, host, node_id))
            row.wait_for(lambda: nodes.fault_of_cluster(row.bed))
