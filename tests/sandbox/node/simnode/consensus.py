# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How members decide on writes, and how a node gets in sync, or not (docs/product.md 2).

A node that is connected to a quorum waits, asks all peers for their state, and takes one answer. A decision that
arrives while it waits makes it active with nothing but that decision: it is out of sync, and cannot know it.
"""

from __future__ import annotations

import asyncio
from collections import deque
from dataclasses import dataclass, field
from typing import Any, Dict, Optional

from .settings import RUNBOOK
from .store import Inactive, Store

STOPPED, WAITING, ACTIVE = "stopped", "waiting", "active"
RESEND = 0.3
FIRST_QUESTION = (0.03, 0.1)  # a process that has just started needs this much longer to ask


@dataclass
class Write:
    changes: Dict[str, Any]
    since: float
    done: asyncio.Future
    acks: set = field(default_factory=set)
    waiting: set = field(default_factory=set)  # nodes with the switch lost_vote


def hash_order(node_id: str) -> int:
    """Where a Java hash table of 16 places keeps this id: 3 to 9 for n1 to n7, but 13, 2, 3, 0, 1 for node1 to node5."""
    number = 0
    for character in node_id:
        number = (31 * number + ord(character)) & 0xFFFFFFFF
    return (number ^ number >> 16) & 15


class Consensus:
    def __init__(self, node):
        self.node, self.store = node, Store()
        self.state = STOPPED
        self.quorum = self.had_quorum = self.was_active = False
        self.copy: Optional[dict] = None  # of the state, from when the majority was lost
        # The phase of the state that this process began with. It may show slices that the process before it ran.
        self.not_loaded = -1
        self.answers: Dict[str, dict] = {}
        self.pending: Dict[str, Write] = {}
        self.decided_at = node.now()  # when this node last saw a decision
        self._waits = self._writes = 0
        self._delivering: set = set()  # (decision, node that has not confirmed it)
        self._seen: deque = deque(maxlen=500)  # the last decisions
        node.network.handle(ask=self._on_ask, answer=self._on_answer, prepare=self._on_prepare, ack=self._on_ack, decision=self._on_decision, got=self._on_got)

    @property
    def active(self) -> bool:
        return self.state == ACTIVE

    @property
    def _forced_out_of_sync(self) -> bool:
        """Is this start to end out of sync, as if a decision had arrived while the node waits?"""
        return bool(self.node.switches.out_of_sync_starts) and not self.was_active

    # --- a quorum comes and goes ---------------------------------------------------------------------------------

    def count_members(self) -> None:
        """To be called when a connection was made or lost."""
        before, self.quorum = self.quorum, len(self.node.links) + 1 >= self.node.majority
        if self.quorum and not before:
            self.had_quorum = True
            self.state = WAITING
            self.answers.clear()
            self._wait(0.0 if self.was_active else self.node.random.uniform(*FIRST_QUESTION))
            self.node.duties.quorum_established()
        elif before and not self.quorum and self.active:
            self._stop()

    def _stop(self):
        """It shows nothing any more, but keeps a copy, with the writes that had no majority, for whoever asks."""
        self.copy = self._snapshot()
        self.state = STOPPED
        self.store.replace({}, 0)
        self.node.routes.rebuild()
        for write in self.pending.values():
            if not write.done.done():
                write.done.set_exception(Inactive("Node %s is inactive" % self.node.id))
                write.done.exception()  # nobody may be waiting for it
        self.pending.clear()

    def _snapshot(self) -> dict:
        return {"entries": self.store.entries, "phase": self.store.phase, "pending": [write.changes for write in self.pending.values()]}

    # --- getting in sync ------------------------------------------------------------------------------------------

    def _wait(self, longer: float = 0.0):
        self._waits += 1
        number = self._waits
        seconds = self.node.settings.sync_interval * self.node.random.uniform(0.5, 1.5) + longer
        if self._forced_out_of_sync:
            seconds = 0.1
        self.node.later(seconds, lambda: self._ask() if number == self._waits else None)

    def _ask(self):
        if self.state != WAITING:
            return
        self.node.network.notice_closed()
        self.answers.clear()
        peers = list(self.node.links)
        self.node.random.shuffle(peers)  # whose answer comes first is anybody's guess
        for peer in peers:
            self.node.network.send(peer, {"t": "ask"})
        self._wait()

    def _on_ask(self, peer, message):
        self.node.network.send(peer, {"t": "answer", "state": self._snapshot() if self.active else self.copy})

    def _on_answer(self, peer, message):
        """The highest phase of the first answers wins, among equal ones the last in the order of a Java hash table."""
        if self.state != WAITING or self.node.switches.never_ready or self.node.leaving:
            return
        self.answers[peer] = message["state"]
        if len(self.answers) < min(len(self.node.links), self.node.settings.size) // 2 + 1:
            return
        best = max(self.answers, key=lambda p: ((self.answers[p] or {}).get("phase", 0), hash_order(p)))
        state, forced = self.answers[best], self._forced_out_of_sync
        if state is not None:
            self.store.replace({} if forced else state["entries"], state["phase"])
            self.node.routes.rebuild()
            if not self.was_active:
                self.not_loaded = state["phase"]
        self.node.say("Node %s takes the state of %s, phase %d" % (self.node.id, best, self.store.phase))
        self._activate()
        if not forced:
            self.node.duties.synchronised()
            for changes in state["pending"] if state is not None else ():
                self.submit(changes)

    def _activate(self):
        self.state, self.was_active = ACTIVE, True
        self._waits += 1
        self.node.event("QUORUM_ESTABLISHED", "Quorum established", {})
        self.node.say("Node %s is ready with %d peers" % (self.node.id, len(self.node.links)))

    # --- writing ----------------------------------------------------------------------------------------------------

    def submit(self, changes: Dict[str, Any]) -> asyncio.Future:
        """Put a write to the others; the future is done when it is decided. Without a majority it stays pending.

        Raises Inactive while this node takes no writes; the future does when the majority is found to be lost.
        """
        if not self.active:
            raise Inactive("Node %s is inactive" % self.node.id)
        self._writes += 1
        key = "%s/%d" % (self.node.inc, self._writes)
        write = self.pending[key] = Write(changes, self.node.now(), asyncio.get_running_loop().create_future())
        self.node.spawn(self._ask_for_majority(key, write))
        return write.done

    def oldest_write(self) -> Optional[float]:
        """For how long a write has been waiting for a majority; None without one."""
        return max((self.node.now() - write.since for write in self.pending.values()), default=None)

    async def _ask_for_majority(self, key, write):
        while key in self.pending:
            self._decide_if_possible(key)
            self.node.network.notice_closed()
            for peer in set(self.node.links) - write.acks:
                self.node.network.send(peer, {"t": "prepare", "key": key})
            await asyncio.sleep(max(0.05, self.node.t(RESEND)))

    def _on_prepare(self, peer, message):
        if self.active:
            self.node.network.send(peer, {"t": "ack", "key": message["key"], "waits": self.node.switches.lost_vote})

    def _on_ack(self, peer, message):
        write = self.pending.get(message["key"])
        if write is not None and message["waits"]:
            write.waiting.add(peer)  # it is asked again
        elif write is not None:
            write.waiting.discard(peer)
            write.acks.add(peer)
            self._decide_if_possible(message["key"])

    def _decide_if_possible(self, key):
        write = self.pending[key]
        spare = 1 if self.node.switches.bare_majority_hangs else 0
        if len(write.acks) + 1 < self.node.majority + spare or self.node.switches.lost_vote or write.waiting & set(self.node.links):
            return
        del self.pending[key]
        self._accept({"t": "decision", "key": key, "changes": write.changes, "version": (self.store.phase + 1, self.node.id), "told": [self.node.id]})
        if not write.done.done():
            write.done.set_result(True)

    def _on_decision(self, peer, message):
        if not self.active and self.node.settings.api == RUNBOOK:
            return  # only of v1 it is known; this one takes the decision when it is in sync
        self.node.network.send(peer, {"t": "got", "key": message["key"]})
        if message["key"] in self._seen or self.node.switches.never_ready:
            return
        if not self.active:
            self._activate()
        self._accept(message)

    def _accept(self, decision):
        """Apply it, and pass it on to those who were not told yet."""
        self._seen.append(decision["key"])
        self.decided_at = self.node.now()
        changes = self.node.duties.as_understood(decision["changes"])
        self.store.apply(changes, decision["version"])
        self.node.duties.decided(changes)
        self.node.network.notice_closed()  # members speak to all others about every decision
        others = {peer: link for peer, link in self.node.links.items() if peer not in decision["told"]}
        decision = dict(decision, told=[*decision["told"], *others])
        for peer, link in others.items():
            self.node.spawn(self._deliver(decision, peer, link))

    async def _deliver(self, decision, peer, link):
        """A connection loses nothing while it lasts."""
        entry = (decision["key"], peer)
        self._delivering.add(entry)
        while entry in self._delivering and self.node.links.get(peer) is link:
            self.node.network.send(peer, decision)
            await asyncio.sleep(max(0.05, self.node.t(RESEND)))
        self._delivering.discard(entry)

    def _on_got(self, peer, message):
        self._delivering.discard((message["key"], peer))
