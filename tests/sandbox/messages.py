# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The witness of effects: did each message whose request succeeded reach each subscriber?

A request to a simulated publisher becomes one message. It names the witness's own port, and each
subscriber reports there what it receives, so no restart of a node loses an arrival.
This shares no code with the collection, because it judges the collection.

    messages.py start LOG PATH POOL     publish in the background, as long as the pool is up
    messages.py check LOG SUBSCRIBER    fail if a message is lost, or would be now
"""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import socket
import sys
import time
from collections.abc import Container, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path
from urllib.parse import parse_qs, urlencode

from client import Repeated, send
from hosts import Pool

APPLICATION_PORT = 8070

EVERY = 0.1  # seconds between two messages
TIMEOUT = 1.0  # seconds; a dead host must not hold up the messages to the others for long


@dataclass
class Ledger:
    """``acknowledged``: when and where, by message. ``arrived``: messages, by a slice's name."""

    acknowledged: dict[str, str] = field(default_factory=dict)
    arrived: dict[str, list[str]] = field(default_factory=dict)

    def lost(self, subscriber: str) -> list[str]:
        arrived = set(self.arrived.get(subscriber, ()))
        return [message for message in self.acknowledged if message not in arrived]

    def since_downtime(self) -> list[str]:
        """Return the messages after the longest series of failed requests."""
        messages = list(self.acknowledged)
        numbers = [int(parse_qs(message)["number"][0]) for message in messages]
        gaps = [later - earlier for earlier, later in itertools.pairwise([-1, *numbers])]
        return messages[gaps.index(max(gaps)) :] if gaps else []

    def since_first_answer(self, member: str) -> list[str]:
        """Return the messages from the first one that ``member`` has acknowledged."""
        for index, sent in enumerate(self.acknowledged.values()):
            if sent.endswith(f" on {member}"):
                return list(self.acknowledged)[index:]
        return []

    def complaints(self, subscribers: Sequence[str], excused: Container[str] = ()) -> list[str]:
        """Return a sentence for each subscriber that lacks an acknowledged message."""
        if not self.acknowledged:
            return ["No request succeeded, so no message was judged."]
        sentences = []
        for subscriber in subscribers:
            missing = self.lost(subscriber)
            lost = [self.acknowledged[message] for message in missing if message not in excused]
            if lost:
                sentences.append(
                    f"{subscriber} lost {len(lost)} of {len(self.acknowledged)} messages,"
                    f" from {lost[0]} to {lost[-1]}."
                )
        return sentences


class Messages(Repeated):
    """Publishes by GET ``path`` through the members in turn, while a ``with`` block runs."""

    made = 0  # in this process; a test that has made one is not retried

    def __init__(self, members: Sequence[str], path: str):
        super().__init__(members, EVERY)
        Messages.made += 1
        self.path = path
        self.ledger = Ledger()
        self._numbers = itertools.count()
        self._inbox = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self._inbox.bind((_own_address(self.members[0]), 0))
        self._inbox.setblocking(False)

    def __exit__(self, *unused: object) -> None:
        super().__exit__()
        self.close()

    def close(self) -> None:
        self._collect()
        self._inbox.close()

    def once(self) -> None:
        number = next(self._numbers)
        member = self.members[number % len(self.members)]
        host, port = self._inbox.getsockname()
        message = urlencode({"number": number, "host": host, "port": port})
        clock = time.strftime("%H:%M:%S")
        if send(member, "GET", f"{self.path}?{message}", timeout=TIMEOUT).is_success:
            self.ledger.acknowledged[message] = f"{clock} on {member}"
        self._collect()

    def _collect(self) -> None:
        with contextlib.suppress(BlockingIOError):
            while True:
                artifact, message = self._inbox.recv(4096).decode().split()
                self.ledger.arrived.setdefault(artifact.split(":")[1], []).append(message)


def publish_through_each(members: Sequence[str], path: str) -> Ledger:
    """Send one message through each member, for each may use another instance."""
    with contextlib.closing(Messages(members, path)) as messages:
        for _member in members:
            messages.once()
    return messages.ledger


def _own_address(member: str) -> str:
    """Return the address of this machine in a member's network. Nothing is sent."""
    host, _, port = member.rpartition(":")
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.connect((host, int(port)))
        return probe.getsockname()[0]


def start(log: Path, path: str, pool: Pool) -> None:
    """Leave a process behind that appends a ledger to the log after each round of the members."""
    members = [f"{pool.ip(host)}:{APPLICATION_PORT}" for host in pool.hosts()]
    first_host = Path(f"/proc/{pool.init_pid(min(pool.hosts()))}")
    log.write_text(json.dumps({"path": path, "members": members}) + "\n", encoding="utf-8")
    if os.fork():
        return
    os.setsid()
    for stream in range(3):  # the caller waits until they are closed
        os.dup2(os.open(os.devnull, os.O_RDWR), stream)
    with contextlib.closing(Messages(members, path)) as messages, log.open("a") as file:
        while first_host.exists():
            for _member in members:
                messages.once()
                time.sleep(EVERY)
            print(json.dumps(asdict(messages.ledger)), file=file, flush=True)
            messages.ledger = Ledger()


def check(log: Path, subscriber: str) -> list[str]:
    """Judge all messages since the start, with those of the round that is under way."""
    size = log.stat().st_size
    end = time.monotonic() + 300
    while log.stat().st_size == size:
        if time.monotonic() > end:
            return ["The witness in the background has ended."]
        time.sleep(EVERY / 2)
    head, *rounds = map(json.loads, log.read_text(encoding="utf-8").splitlines())
    so_far = Ledger()
    for entry in rounds:
        so_far.acknowledged.update(entry["acknowledged"])
        so_far.arrived.setdefault(subscriber, []).extend(entry["arrived"].get(subscriber, ()))
    print(f"{len(so_far.acknowledged)} messages were acknowledged.")
    now = publish_through_each(head["members"], head["path"])
    afterwards = [f"Afterwards: {sentence}" for sentence in now.complaints([subscriber])]
    return so_far.complaints([subscriber]) + afterwards


if __name__ == "__main__":
    if sys.argv[1] == "start":
        start(Path(sys.argv[2]), sys.argv[3], Pool(sys.argv[4]))
    else:
        sys.exit(" ".join(check(Path(sys.argv[2]), sys.argv[3])) or None)
