# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connections between nodes: who dials whom, and when a lost connection is noticed (docs/product.md 2).

Nodes have nothing but datagrams between them. Times are seconds of the product at ``time_factor`` 1.
"""

from __future__ import annotations

import asyncio
import hashlib
import json
import socket
import zlib
from collections import deque
from dataclasses import dataclass, field
from typing import Callable, Dict, List, Optional, Tuple

from .settings import RUNBOOK

BEAT = 0.5
DIAL = 5.0  # one attempt to connect goes on for so long
CROSSING_WINDOW = 1.9  # two nodes that both began to connect within this time may drop each other for ever
CROSSING_CHANCE = 2 / 3
SILENCE = 17.7
SILENCE_OF_A_REPLACED = 43.5  # of a node that was killed and came back too early
# How long a survivor believes in the last member that a majority needs, and how long after a write that gets none.
LOST_BY_THE_LEADER, LOST_BY_OTHERS, LOST_AFTER_A_WRITE = 36.0, 84.0, 49.0
# Sooner, when it has sent so many bytes without an answer: then nothing more can be sent, and that ends the connection after so many seconds.
WINDOW, LOST_WHEN_FULL = 12_000, 10.0


@dataclass
class Link:
    """A connection to another node."""

    inc: str  # which start of the other node it is connected to
    address: Tuple[str, int]
    since: float
    heard: float
    open: bool = True  # False: the other side has closed it; this side notices that when it sends something
    load: Dict[str, float] = field(default_factory=dict)
    silence: float = SILENCE  # after so much of it, the other node counts as gone
    unanswered: int = 0  # bytes of questions since the other node was last heard
    full_since: Optional[float] = None


def _asks_for_versions(data: bytes) -> bool:
    """A long header with a version that is reserved for forcing the other side to say which ones it speaks (RFC 9000, 15)."""
    return len(data) >= 1200 and data[0] & 0x80 != 0 and all(b & 0x0F == 0x0A for b in data[1:5])


def _versions(data: bytes) -> bytes:
    """QUIC's answer to that: the connection ids the other way round, and version 1 (RFC 8999, 6)."""
    theirs = data[6 : 6 + data[5]]
    rest = data[6 + data[5] :]
    ours = rest[1 : 1 + rest[0]]
    return b"\x80\0\0\0\0" + bytes([len(ours)]) + ours + bytes([len(theirs)]) + theirs + b"\0\0\0\x01"


# The nodes of this process, by event loop and address. Datagrams between them need no socket.
_NEIGHBOURS: Dict[Tuple[asyncio.AbstractEventLoop, Tuple[str, int]], Network] = {}


class Network(asyncio.DatagramProtocol):
    def __init__(self, node):
        self.node = node
        self.links: Dict[str, Link] = {}
        self.addresses: Dict[str, Tuple[str, int]] = {}  # entry of the peer list -> where to dial
        self.gossip: Dict[str, Tuple[str, int]] = {}
        self.called: Dict[str, str] = {}  # entry of the peer list -> id of the node that answered there
        self.forgotten: set = set()  # ids that this node no longer dials
        self.cut_from: set = set()  # ids that this node neither hears nor reaches, for tests in one process
        self.transport: Optional[asyncio.DatagramTransport] = None
        self.connecting_since: Optional[float] = None
        self._dialled: Dict[str, float] = {}
        self._held: deque = deque(maxlen=1000)
        self._handlers: Dict[str, Callable] = {"hello": self._on_hello, "welcome": self._on_welcome, "crossed": self._on_crossed, "bye": self._on_bye, "beat": self._on_beat}

    def handle(self, **handlers: Callable) -> None:
        """Call ``handlers[kind](peer, message)`` for messages of this kind."""
        self._handlers.update(handlers)

    def start(self) -> None:
        for peer, (host, port) in self.node.settings.peers.items():
            self.add(peer, host, port)
        self.gossip = dict(self.addresses)  # where gossip goes, whatever address a member has now
        self.connecting_since = self.node.now()
        self._dial()

    def add(self, peer: str, host: str, port: int) -> None:
        """Dial this node from now on."""
        self.forgotten.discard(peer)
        if peer in self.addresses:
            return
        try:
            self.addresses[peer] = (socket.gethostbyname(host), port)
        except OSError:
            self.node.say("Cannot resolve %s of peer %s" % (host, peer))

    def in_peer_list(self, peer: str) -> bool:
        """A node that it has found by its lifecycle entry is not in the list."""
        return any(peer in (entry, self.called.get(entry)) for entry in self.node.settings.peers)

    def tick(self) -> None:
        """Twice a second."""
        if self._held:
            held, self._held = self._held, deque(maxlen=self._held.maxlen)
            for message, address in sorted(held, key=lambda d: d[0]["t"] != "bye"):  # a closed connection loses what was not read
                self._receive(message, address)
        self._dial()
        beat = self._signed({"t": "beat", "load": self.node.load()})
        for peer, link in self.links.items():
            self._send_signed(link.address, peer, beat)  # gossip needs no connection
        if self.node.leader() == self.node.id:
            self.notice_closed()  # the leader asks every member for its load all the time
        self._drop_silent()
        self._drop_moved()

    # --- datagrams ---------------------------------------------------------------------------------------------

    def send(self, peer: str, message: dict) -> None:
        link = self.links.get(peer)
        if link is not None and link.open:
            self._send_to(link.address, peer, message)

    def broadcast(self, message: dict) -> None:
        for peer in list(self.links):
            self.send(peer, message)

    def ask_owners(self, key: str) -> None:
        """Ask the three members that own this key. Those that live answer at once, so this matters only for the others."""
        ring = sorted({self.node.id, *self.links}, key=lambda member: hashlib.sha256(f"{member} {key}".encode()).digest())
        for link in (self.links[owner] for owner in ring[:3] if owner in self.links):
            link.unanswered += len(key)
            if link.unanswered > WINDOW and link.full_since is None:
                link.full_since = self.node.now()

    def _send_to(self, address, peer, message):
        self._send_signed(address, peer, self._signed(message))

    def _signed(self, message) -> dict:
        node = self.node
        return {**message, "from": node.id, "inc": node.inc, **({"realm": node.realm} if node.realm else {})}

    def _send_signed(self, address, peer, message):
        node = self.node
        if node.frozen or node.gone or self.transport is None or peer in self.cut_from or node.shut_off:
            return
        neighbour = _NEIGHBOURS.get((self._loop, address))
        if neighbour is not None:
            # Beats are most of the messages, and hold nothing that changes afterwards.
            copy = message if message["t"] == "beat" else json.loads(json.dumps(message))
            self._loop.call_soon(neighbour._receive_if_open, copy, self._address)
            return
        data = json.dumps(message).encode()
        try:
            self.transport.sendto(zlib.compress(data, 1) if len(data) > 1000 else data, address)
        except OSError:
            pass  # the network is down on this side: what a lost datagram looks like

    def connection_made(self, transport):
        self._loop = asyncio.get_running_loop()
        self._address = transport.get_extra_info("sockname")
        _NEIGHBOURS[self._loop, self._address] = self

    def connection_lost(self, exc):
        _NEIGHBOURS.pop((self._loop, self._address), None)

    def _receive_if_open(self, message, address):
        if self.transport is not None and not self.transport.is_closing():
            self._receive(message, address)

    def error_received(self, exc):
        """A port that nobody listens on answers with an ICMP error: the peer is not up yet."""

    def datagram_received(self, data, addr):
        if _asks_for_versions(data):
            if not (self.node.frozen or self.node.gone or self.connecting_since is None):
                self.transport.sendto(_versions(data), addr)
            return
        try:
            message = json.loads(zlib.decompress(data) if data[:1] == b"\x78" else data)
        except (ValueError, zlib.error):
            return  # not ours
        if isinstance(message, dict) and {"t", "from"} <= message.keys():
            self._receive(message, addr)

    def _receive(self, message, addr):
        node, kind, peer = self.node, message["t"], message["from"]
        if node.frozen:
            self._held.append((message, addr))  # a process that stands still reads them when it goes on
            return
        if node.gone or self.connecting_since is None:
            return
        if peer in self.cut_from or peer == node.id or message.get("realm", "") != node.realm or node.shut_off:
            return
        if kind in ("hello", "welcome", "crossed"):
            self._handlers[kind](peer, message, addr)
            return
        link = self.links.get(peer)
        if link is None and kind == "beat":
            self._send_to(addr, peer, {"t": "alive"})
        if link is not None and link.inc == message["inc"]:
            link.heard, link.address, link.unanswered, link.full_since = node.now(), addr, 0, None
            if link.open and kind != "alive":
                self._handlers[kind](peer, message)

    # --- finding each other ------------------------------------------------------------------------------------

    def _dial(self):
        """The lower id dials the higher one; only a node without any connection dials anybody."""
        node, now = self.node, self.node.now()
        for entry, address in list(self.addresses.items()):
            peer = self.called.get(entry, entry)
            if peer == node.id or peer in self.links or peer in self.forgotten:
                continue
            if not self.links or node.id < peer or node.settings.api == RUNBOOK:
                self._dialled[peer] = now
            if now - self._dialled.get(peer, -1e9) <= node.t(DIAL):
                fresh = {"fresh": not node.consensus.was_active, "connecting": now - self.connecting_since, "formation": node.switches.formation}
                self._send_to(address, peer, dict(fresh, t="hello", call=entry))

    def _on_hello(self, peer, message, addr):
        link = self.links.get(peer)
        if link is None and self._crosses(message):
            self.forgotten.add(peer)
            self._send_to(addr, peer, {"t": "crossed"})
            return
        if link is None or not link.open:
            link = self._connect(peer, message["inc"], addr)
        welcome = {"t": "welcome", "called": message["call"], "open": link.open and link.inc == message["inc"]}
        if link.inc != message["inc"]:
            # The dead connection to its former self is not noticed yet: the new one is closed as a duplicate.
            link.silence = SILENCE_OF_A_REPLACED
        self._send_to(addr, peer, welcome)

    def _on_welcome(self, peer, message, addr):
        self.called[message["called"]] = peer
        if peer not in self.links and peer not in self.forgotten:
            self._connect(peer, message["inc"], addr, message["open"])

    def _on_crossed(self, peer, message, addr):
        if peer not in self.links:
            self.forgotten.add(peer)

    def _connect(self, peer, inc, addr, is_open=True) -> Link:
        node = self.node
        link = self.links[peer] = Link(inc=inc, address=addr, since=node.now(), heard=node.now(), open=is_open)
        self.forgotten.discard(peer)
        size = len(node.members())
        node.event("CONNECTION_ESTABLISHED", "Connected to node %s" % peer, {"nodeId": peer})
        node.event("NODE_JOINED", "Node %s joined cluster (now %d nodes)" % (peer, size), {"nodeId": peer, "clusterSize": str(size)})
        node.consensus.count_members()
        node.duties.connected(peer)
        return link

    def _crosses(self, message) -> bool:
        """Do two nodes that dial each other at the same moment close both connections? Both come to the same answer."""
        node = self.node
        rules = (node.switches.formation, message["formation"])
        if "ok" in rules or node.consensus.was_active or not message["fresh"] or max(node.now() - self.connecting_since, message["connecting"]) > node.t(CROSSING_WINDOW):
            return False
        drawn = hashlib.sha1("".join(sorted((node.inc, message["inc"]))).encode()).digest()[0] / 256
        return "fail" in rules or drawn < CROSSING_CHANCE

    def _on_beat(self, peer, message):
        self.links[peer].load = message["load"]

    # --- losing each other -------------------------------------------------------------------------------------

    def say_bye(self) -> None:
        self.broadcast({"t": "bye"})

    def _on_bye(self, peer, message):
        self.links[peer].open = False

    def notice_closed(self) -> None:
        """Whoever sends something to all notices which connections the other side has closed."""
        for peer in [p for p, link in self.links.items() if not link.open]:
            self.drop(peer)

    def _drop_silent(self):
        node, now = self.node, self.node.now()

        def silent(early: float = 0.0) -> List[str]:
            return [p for p, link in self.links.items() if now - link.heard > node.t(link.silence - early)]

        if not silent():
            return
        leader = node.leader()
        for peer in sorted(silent(), key=lambda p: p == leader):
            if peer == leader and silent(early=3 * BEAT) != [peer]:
                return  # members that died together with the leader go first
            if len(self.links) >= node.majority or self._is_given_up(self.links[peer]):
                self.drop(peer)

    def _drop_moved(self):
        """Members that run elsewhere than the own peer list says. The lower id dials the other one again."""
        now = self.node.now()
        for peer, link in list(self.links.items()):
            if self.gossip.get(peer, link.address) != link.address and now - link.since > self.node.t(self.node.switches.gossip_gives_up):
                self.drop(peer)
                if self.node.id < peer:
                    self.forgotten.discard(peer)
                    self.addresses[peer] = link.address

    def _is_given_up(self, link: Link) -> bool:
        """Has the last member that a majority needs been silent for long enough?"""
        node, hangs = self.node, self.node.consensus.oldest_write()
        if node.switches.overlooks_lost_majority:
            return False
        silence = node.now() - link.heard
        if link.full_since is not None and node.now() - link.full_since > node.t(LOST_WHEN_FULL):
            return True
        if node.leader() == node.id:
            return silence > node.t(LOST_BY_THE_LEADER)
        return silence > node.t(LOST_BY_OTHERS) and (hangs is None or hangs > node.t(LOST_AFTER_A_WRITE))

    def drop(self, peer: str) -> None:
        """Close this connection; this side does not dial the other one again.

        So a member that stood still or was cut off for too long stays outside, and shows its old state until it writes.
        """
        node, leader = self.node, self.node.leader()
        self.send(peer, {"t": "bye"})
        del self.links[peer]
        self.forgotten.add(peer)
        size = len(node.members())
        node.event("NODE_LEFT", "Node %s left cluster (now %d nodes)" % (peer, size), {"nodeId": peer, "clusterSize": str(size)})
        node.consensus.count_members()
        node.duties.disconnected(peer)
        if peer == leader:
            node.duties.leader_lost()
