# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Delays the start of a node until it can get in sync with the other members.

The service runs this file on the node's host before the node, so a host that boots needs no
controller:

    booting.py NODE_ID LOCK SOON [ID=URL ...]

* ID=URL: all members in the order of the peer list, this node included. The script reads their
  /health/ready, which needs no key. With TLS it would need a certificate, so no members are given.
  Then a crashed node waits until the others have noticed.
* LOCK: the file of the cluster's lock. While a play holds the lock, the play decides the order, and
  only a crashed node waits.
* SOON: if this file exists, the node asks for the cluster's state sooner than usual. It is for
  clusters with frequent writes.

A node of 1.0.0-rc1 or later forms its cluster by other rules, so nothing is done for it.

The reasons are in docs/product.md 2. Standard library only, and no other file of the collection.
"""

# pylint: disable=ansible-bad-function
# This is a program of its own, so it prints to its journal.

from __future__ import annotations

import json
import os
import re
import sys
import threading
import time
import zipfile
import zlib
from collections.abc import Mapping, Sequence
from http.client import HTTPConnection, HTTPException
from typing import Any, Callable, NamedTuple
from urllib.parse import urlsplit

# A survivor has lost its majority, and still gives its state to the first node that asks.
MEMBER, SURVIVOR, FORMING = "member", "survivor", "forming"
# Values of SYNC_RETRY_INTERVAL_MS. This node has to ask before the survivor does, which may itself
# use ASK_SOON: otherwise the survivor loses its copy.
ASK_FIRST, ASK_SOON = 1, 20
GRACE = 60.0  # seconds to wait for a peer that should start earlier and does not answer
GRACE_OF_A_MAJORITY = 10.0  # the same if the cluster has a majority without this peer
# Seconds after the start of a node until its writes have ended. They would leave the next one out
# of sync.
SETTLING = 5.0
LONGEST = 240.0  # seconds; a survivor may need 117 to notice that it has lost its majority
ANSWER = 2.0  # seconds that a peer has for its whole answer
LARGEST = 65536  # bytes of an answer
PAUSE = 1.0
NOTICED = 30.0  # seconds until a majority has noticed that a node is gone
STOPPING = 10.0  # seconds for which a node that stops still connects, after its API has closed
RUNNING = ".running"  # this file exists while the node runs, and remains after a crash
JAR = os.path.join(os.path.dirname(os.path.abspath(__file__)), "current", "aether-node.jar")


class Peer(NamedTuple):
    """``kind``: MEMBER, SURVIVOR or FORMING. ``connected``: to how many other nodes."""

    kind: str
    connected: int


class Decision(NamedTuple):
    """``start``: False to wait.

    ``ask_first``: whether the node must ask for the state before a survivor does.
    """

    start: bool
    reason: str
    ask_first: bool = False


def decide(
    own: str,
    order: Sequence[str],
    peers: Mapping[str, Peer],
    crashed: bool,
    planned: bool = False,
    waited: float = 0.0,
    lasted: float = 0.0,
) -> Decision:
    """Whether the node ``own`` may start now.

    ``order``: ids in the peer list. ``peers``: those that answer, in that order. ``crashed``:
    whether the node crashed before. ``planned``: whether a play starts it. ``waited``: seconds
    since the first call. ``lasted``: seconds since the members and survivors last changed.
    """
    members = [i for i in peers if peers[i].kind == MEMBER]
    survivors = [i for i in peers if peers[i].kind == SURVIVOR]
    working = any(peers[i].connected >= len(order) // 2 for i in members)  # a majority, with itself
    # A member with more connections than nodes answer would refuse this node.
    outdated = [i for i in members if peers[i].connected > len(peers) - 1]
    why = ""
    if waited >= LONGEST:
        working = bool(members)
    elif crashed and outdated:
        why = "%s has not noticed yet which nodes are gone" % ", ".join(outdated)
    elif planned:
        pass
    elif members and not working:
        why = "%s has not noticed yet that the majority is lost" % ", ".join(members)
    elif survivors and not working and lasted < GRACE:
        why = "%s lost the majority, and its keeper should restart it" % ", ".join(survivors)
    else:
        lasted -= GRACE if survivors and not working else 0  # the time for the keepers
        why = _earlier_nodes(own, order, peers, lasted, working)
        if working and lasted < SETTLING:
            why = why or "the last start has to settle"
    running = ", ".join(peers) or "no other node"
    return Decision(not why, why or running + " runs", bool(survivors) and not (why or working))


def _earlier_nodes(
    own: str, order: Sequence[str], peers: Mapping[str, Peer], lasted: float, working: bool
) -> str:
    """The nodes to wait for, as words.

    Nodes that start at the same time never connect, so they start one after the other.
    """
    silent = [i for i in order[: order.index(own)] if i not in peers]
    grace = GRACE_OF_A_MAJORITY if working else GRACE
    forming = [i for i in peers if peers[i].kind == FORMING]
    apart = [i for i in peers if peers[i].connected < len(peers) - 1]
    if silent and lasted < grace * len(silent):
        return "%s has to start earlier" % ", ".join(silent)
    if lasted >= grace * (len(silent) + 1):
        return ""
    if working:
        return "%s starts now" % ", ".join(forming) if forming else ""
    if len(peers) > len(order) // 2:
        return "%s are a majority and get in sync first" % ", ".join(peers)
    return "%s is not connected to the others yet" % ", ".join(apart) if apart else ""


def read(answer: object) -> Peer | None:
    """A peer from the answer of /health/ready, None if it is not from a node of this generation."""
    if isinstance(answer, dict) and "state" in answer and "ready" in answer:
        return None
    try:
        parts = {part["name"]: part for part in answer["components"]}  # type: ignore[index]
        up = [name for name in ("consensus", "routes") if parts[name]["status"] == "UP"]
        connected = int(re.findall(r"\d{1,4}", parts["quorum"]["detail"])[0])
    except (KeyError, IndexError, TypeError, ValueError):
        return None
    return Peer(MEMBER if "consensus" in up else SURVIVOR if up else FORMING, connected)


def ask(url: str) -> Peer | None:
    """The node at this URL, None if no node answers. A redirect is not followed."""
    try:
        place = urlsplit(url)
        connection = HTTPConnection(str(place.hostname), place.port, timeout=ANSWER)
        connection.request("GET", "/health/ready", headers={"Connection": "close"})
        answer = connection.getresponse()
        # 503 while the node is not ready
        return read(json.loads(answer.read(LARGEST))) if answer.status in (200, 503) else None
    except (OSError, ValueError, HTTPException, RecursionError):
        return None


def ask_at_once(ask: Callable[[Any], Any], others: Sequence[Any], seconds: float) -> list[Any]:
    """What ``ask`` returns for each of them, None for those that need more time.

    Nothing is waited for any longer, not even the search for an address.
    """
    found: list[Any] = [None] * len(others)

    def note(number: int) -> None:
        found[number] = ask(others[number])

    threads = [threading.Thread(target=note, args=(n,), daemon=True) for n in range(len(others))]
    deadline = time.monotonic() + seconds
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(0.0, deadline - time.monotonic()))
    return list(found)


def ask_all(urls: Mapping[str, str]) -> dict[str, Peer]:
    """The nodes that answer in time."""
    answers = ask_at_once(ask, list(urls.values()), ANSWER + 0.5)
    return {node: peer for node, peer in zip(urls, answers) if peer}


def wait(own: str, urls: Mapping[str, str], crashed: bool, planned: bool = False) -> Decision:
    """Wait until the node may start, LONGEST seconds at most, and print the reasons."""
    others = {node: url for node, url in urls.items() if node != own}
    began = changed = time.monotonic()
    said, known = "", None
    while True:
        answers, now = ask_all(others), time.monotonic()
        members = {node: peer.kind for node, peer in answers.items() if peer.kind != FORMING}
        if known and not (members or planned):  # the last other node is stopping
            known = {}
            time.sleep(STOPPING)
            changed = time.monotonic()
            continue
        if members != known:
            known, changed = members, now
        decision = decide(own, list(urls), answers, crashed, planned, now - began, now - changed)
        if decision.reason != said:
            said = decision.reason
            print("%s %s: %s" % (own, "starts" if decision.start else "waits", said))
        if decision.start:
            return decision
        time.sleep(PAUSE)


def is_locked(path: str) -> bool:
    """Whether a run that lives holds this host's lock (locking.py). The keeper asks this, too."""
    try:
        with open(path, encoding="utf-8") as file:
            touched = os.fstat(file.fileno()).st_mtime
            lock = json.load(file)
        # Runs of collection 0.8.0 and earlier have no heartbeat.
        end = touched + lock["heartbeat"] if "heartbeat" in lock else lock["until"]
        # Not for ever if the clock was ahead, and was set back.
        return bool(end > time.time() > touched - 60)
    except (OSError, ValueError, KeyError, TypeError, RecursionError):
        return False


def is_later_release(path: str) -> bool:
    """Whether the JAR is 1.0.0-rc1 or later, with a version in its manifest."""
    try:
        with zipfile.ZipFile(path) as jar:
            manifest = jar.read("META-INF/MANIFEST.MF")
    except (OSError, KeyError, zipfile.BadZipFile, zlib.error):
        return False
    return b"org.pragmatica.aether.Main" in manifest and b"Implementation-Version:" in manifest


def main(own: str, lock: str, soon: str, *members: str) -> None:
    # A play has looked at the JAR already.
    if not is_locked(lock) and is_later_release(JAR):
        print("%s has Aether 1.0.0-rc1 or later, so its start is not delayed" % own)
        return
    crashed, ask_first = os.path.exists(RUNNING), False
    if members:
        urls = dict(member.split("=", 1) for member in members)
        ask_first = wait(own, urls, crashed, is_locked(lock)).ask_first
    elif crashed:
        print("%s waits %.0f s until the others have noticed its crash" % (own, NOTICED))
        time.sleep(NOTICED)
    interval = ASK_FIRST if ask_first else ASK_SOON if os.path.exists(soon) else 0
    # For the service and the keeper.
    with open(os.environ["RUNTIME_DIRECTORY"] + "/start.env", "w", encoding="utf-8") as file:
        os.fchmod(file.fileno(), 0o644)
        file.write("SYNC_RETRY_INTERVAL_MS=%d\n" % interval if interval else "")


if __name__ == "__main__":
    sys.stdout.reconfigure(line_buffering=True)  # type: ignore[union-attr]
    main(*sys.argv[1:])
