# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Messages with a number each, and which of them have not arrived.

The file of --topics has a table for each topic::

    [[topic]]
    path = "/orders/{id}"  # a request that publishes one message; a body makes it a POST
    stored = "SELECT id FROM orders"  # optional: the numbers of all requests that took effect
    [topic.subscribers]    # by the name of each slice: SQL that lists the numbers that it got
    billing = "SELECT order_id FROM invoices"
    mail = ["SELECT id FROM confirmations", "SELECT id FROM receipts"]  # it gets two messages

Each request has another number in place of {id}, in its path or body. The numbers start at
1000000. If they need rows in the database, the file of --schema inserts those.
"""

from __future__ import annotations

import itertools
import re
import time
import tomllib
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from client import Answer, Ask

PLACEHOLDER = "{id}"
NUMBERS = itertools.count(1_000_000)
SAME_SENTENCE = 300  # characters


@dataclass(frozen=True)
class Topic:
    """A request that publishes, and for each subscriber the SQL that lists what has arrived."""

    path: str
    subscribers: Mapping[str, str | Sequence[str]]
    body: str = ""
    stored: str = ""

    def __post_init__(self) -> None:
        if PLACEHOLDER not in self.path + self.body:
            raise ValueError(f"neither the path {self.path} nor its body has {PLACEHOLDER}")
        if not self.subscribers or not isinstance(self.subscribers, Mapping):
            raise ValueError(f"{self.path} has no table of subscribers")

    @property
    def deliveries(self) -> list[tuple[str, str]]:
        """The subscriber and the SQL of each message that one request causes."""
        return [
            (name, sql)
            for name, queries in self.subscribers.items()
            for sql in ([queries] if isinstance(queries, str) else queries)
        ]

    def request(self, number: str) -> Ask:
        return Ask(self.path.replace(PLACEHOLDER, number), self.body.replace(PLACEHOLDER, number))


def read_topics(path: Path) -> tuple[Topic, ...]:
    entries = tomllib.loads(path.read_text(encoding="utf-8"))["topic"]
    return tuple(Topic(**entry) for entry in entries)


@dataclass(frozen=True)
class Period:
    """From one moment to another, in seconds of ``time.time()``."""

    began: float
    ended: float

    def overlaps(self, other: Period) -> bool:
        return self.began <= other.ended and other.began <= self.ended


@dataclass(frozen=True)
class Lost:
    """A message whose request succeeded on ``server``, and the subscribers that did not get it."""

    number: str
    request: Period
    server: str
    subscribers: tuple[str, ...]

    def __str__(self) -> str:
        missed = ", ".join(self.subscribers)
        return f"{clock(self.request.began)} {self.server} message {self.number} lost for {missed}"


class Publisher:
    """Stands in for an ``Ask``: it sends a new message each time, and notes the acknowledged."""

    def __init__(self, topic: Topic):
        self.topic = topic
        self.path = topic.path
        self.sent: set[str] = set()
        self.acknowledged: dict[str, tuple[Period, str]] = {}

    def send(self, member: str) -> Answer:
        number = str(next(NUMBERS))
        self.sent.add(number)
        began = time.time()
        answer = self.topic.request(number).send(member)
        if self.accepts(answer):
            server = answer.server or member.partition(":")[0]
            self.acknowledged[number] = (Period(began, time.time()), server)
        return answer

    def accepts(self, answer: Answer) -> bool:
        return answer.is_success


class Messages:
    """The messages of one measurement. ``query`` returns the values that some SQL selects."""

    def __init__(self, topics: Iterable[Topic], query: Callable[[str], Iterable[str]]):
        self.publishers = [Publisher(topic) for topic in topics]
        self._query = query

    @property
    def acknowledged(self) -> int:
        return sum(len(p.acknowledged) * len(p.topic.deliveries) for p in self.publishers)

    def among(self, asks: Sequence[Ask]) -> list[Ask | Publisher]:
        """Return requests of which at least half publish."""
        return [*asks, *self.publishers * len(asks)]

    def figures(self, lost: Sequence[Lost]) -> dict[str, int]:
        """Return what a measurement's record says of messages: nothing without topics."""
        if not self.publishers:
            return {}
        return {
            "messages": self.acknowledged,
            "lost_messages": count(lost),
            "repeated_messages": self.repeated(),
            **self.figures_of_stored(),
        }

    def figures_of_stored(self) -> dict[str, int]:
        """Count the messages of all stored requests, and those of them that have never arrived.

        A request that fails for the client may have stored its order, and lost its messages.
        """
        expected = 0
        missing = 0
        for publisher in self.publishers:
            if not publisher.topic.stored:
                return {}
            stored = publisher.sent.intersection(self._query(publisher.topic.stored))
            for _name, sql in publisher.topic.deliveries:
                expected += len(stored)
                missing += len(stored.difference(self._query(sql)))
        return {"stored_messages": expected, "never_arrived": missing}

    def repeated(self) -> int:
        """Count the orders and messages that were written more than once, for any request."""
        repeated = 0
        for publisher in self.publishers:
            queries = [publisher.topic.stored, *(sql for _name, sql in publisher.topic.deliveries)]
            for sql in filter(None, queries):
                arrivals = Counter(self._query(sql))
                repeated += sum(arrivals[number] > 1 for number in publisher.sent)
        return repeated

    def lost(self) -> list[Lost]:
        """Return the acknowledged messages that have not arrived yet, the oldest first."""
        lost = []
        for publisher in self.publishers:
            acknowledged = dict(publisher.acknowledged)  # the client may still run
            arrived = [(name, set(self._query(sql))) for name, sql in publisher.topic.deliveries]
            for number, (request, server) in acknowledged.items():
                if missed := tuple(name for name, numbers in arrived if number not in numbers):
                    lost.append(Lost(number, request, server, missed))
        return sorted(lost, key=lambda message: message.request.began)


def count(lost: Iterable[Lost]) -> int:
    return sum(len(message.subscribers) for message in lost)


def outside(gaps: Sequence[Period], lost: Iterable[Lost]) -> list[Lost]:
    """Return the messages that were lost at a time when none may be."""
    return [message for message in lost if not any(map(message.request.overlaps, gaps))]


def announces_loss(output: str) -> bool:
    """Tell whether a play says that messages get lost, and names the play that avoids it."""
    text = " ".join(output.lower().split())
    for word in re.finditer(r"\bmessages\b(?!\.(md|html))", text):
        nearby = text[max(0, word.start() - SAME_SENTENCE) : word.end() + SAME_SENTENCE]
        if re.search(r"\b(lost|loses?)\b", nearby) and "switchover" in nearby:
            return True
    return False


def clock(moment: float) -> str:
    return time.strftime("%T", time.localtime(moment)) + f".{int(moment % 1 * 10)}"
