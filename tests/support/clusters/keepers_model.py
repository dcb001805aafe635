# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

r"""A model of hosts, clocks, a cluster and keepers, in which things go wrong in any order.

The keepers decide with the code of the product (keeping.py, wanted_state.py, versions.py). After
each power cut, the cluster must have what a majority of hosts had confirmed before, or something
newer. People release applications, of which some cannot start, and delete them; the product removes
them. What is there in the end has run, and nobody has deleted it.

    PYTHONPATH=.dev/collections .dev/venv/bin/python \
        tests/support/clusters/keepers_model.py [SEQUENCES] [SEED]

One host may lie: it claims any version, and its node does not help. All other hosts are honest, but
may be away, have a wrong clock, or a damaged file. At least one of them still has the state.
"""

from __future__ import annotations

import random
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from unittest import mock

from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.settings import (
    DEFAULT_THRESHOLDS,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.failures import (  # noqa: E501
    DELETED,
    FAILED,
    Event,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import keeping
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import state as states
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.difference import difference
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keeping import (
    Confirmed,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved import Saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import (
    Keepers,
    Report,
    Version,
    mark,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.wanted_state import Removals

EMPTY = State((), {}, dict(DEFAULT_THRESHOLDS))
APPLICATIONS = ["cart", "pay"]
DIGESTS: dict[object, str] = {}  # computed once, for speed
ROUND = 5.0  # seconds
MOST = 8  # states that a host keeps
LONGEST = 120  # rounds until the state must be back
YEAR = 365 * 86400.0


def digest(state: State) -> str:
    key = state.blueprints, *state.levels.items()
    if key not in DIGESTS:
        DIGESTS[key] = states.digest(state)
    return DIGESTS[key]


def state_of(level: int, blueprints: dict[str, str]) -> State:
    """``blueprints``: id -> its slice."""
    kept = tuple(Kept(i, (Part(artifact, 1),)) for i, artifact in sorted(blueprints.items()))
    levels = {"a": "LEVEL%d" % level} if level else {}
    return replace(
        EMPTY, blueprints=kept, counts=dict.fromkeys(blueprints.values(), 1), levels=levels
    )


def parts(state: State) -> list[object]:
    """The logging levels, and the blueprint of each application."""
    found = [[b for b in state.blueprints if ":%s:" % name in min(b.own)] for name in APPLICATIONS]
    return [state.levels, *([(b.id, min(b.own)) for b in blueprints] for blueprints in found)]


@dataclass
class Host:
    """A host with its disk, its node and its keeper. ``clock``: how far its clock is wrong."""

    name: str
    up: bool = True
    hears: bool = True
    clock: float = 0.0
    run: int = 0
    started: float = 0.0  # by its own clock, as the product computes its uptime
    copies: list[Saved] = field(default_factory=list)  # the newest first
    damaged: set[Version] = field(default_factory=set)
    agreed: object = None
    confirmed: Confirmed = Confirmed()
    shown: tuple[str, float] = ("", 0.0)
    removals: Removals = field(default_factory=Removals)
    events: list[Event] = field(default_factory=list)  # its node forgets them when it stops

    @property
    def copy(self) -> Saved | None:
        return next((c for c in self.copies if c.version not in self.damaged), None)

    def copy_of(self, version: Version) -> Saved | None:
        same = (c for c in self.copies if c.version.digest == version.digest)
        return next((c for c in same if c.version not in self.damaged), None)

    def report(self) -> Report:
        versions = tuple(copy.version for copy in self.copies)
        damaged = frozenset(v.digest for v in versions if self.damaged and not self.copy_of(v))
        return Report(versions, self.agreed, "%s-%d" % (self.name, self.run), damaged)


class World:
    """``history``: every state that somebody wanted. ``safe``: the last one that was confirmed.

    The cluster has a ``level``, ``blueprints`` (id -> slice), and slices that are ``active``.
    ``wishes``: blueprints that have run, and that nobody has deleted. ``broken``: slices that
    cannot start.
    """

    def __init__(self, seed: int):
        self.random = random.Random(seed)
        self.now = 1.8e9
        self.names = tuple("n%d" % n for n in range(1, self.random.choice([3, 3, 3, 5]) + 1))
        self.hosts = {name: Host(name, started=self.now) for name in self.names}
        self.liar = self.random.choice([None, *self.names])
        self.level, self.releases = 0, 0
        self.blueprints: dict[str, str] = {}
        self.wishes: dict[str, str] = {}
        self.active: set[str] = set()
        self.broken: set[str] = set()
        self.history, self.safe = [EMPTY], 0
        self.log: list[str] = []

    # --- the cluster

    @property
    def majority(self) -> int:
        return len(self.names) // 2 + 1

    @property
    def honest(self) -> list[Host]:
        return [host for host in self.hosts.values() if host.name != self.liar]

    @property
    def state(self) -> State:
        """What runs."""
        running = {
            i: artifact for i, artifact in self.blueprints.items() if artifact in self.active
        }
        return state_of(self.level, running)

    def fine(self) -> bool:
        """Whether the cluster has what was confirmed last, or something newer, of each kind."""
        candidates = list(map(parts, self.history[self.safe :]))
        return all(part in found for part, found in zip(parts(self.state), zip(*candidates)))

    def lost(self) -> str:
        return "%s instead of one of %s" % (
            parts(self.state),
            list(map(parts, self.history[self.safe :])),
        )

    def tell(self, event: Event, hosts: list[Host]) -> None:
        for host in hosts:
            host.events.append(event._replace(at=str(self.now + host.clock)))

    def apply(self, identity: str, artifact: str) -> None:
        """As the product does. A slice that belongs to another blueprint is not taken."""
        self.active.discard(self.blueprints.get(identity, ""))
        self.blueprints[identity] = artifact
        owned = {a.rpartition(":")[0] for i, a in self.blueprints.items() if i != identity}
        if artifact.rpartition(":")[0] in owned & {a.rpartition(":")[0] for a in self.active}:
            return
        if artifact not in self.broken:
            self.active.add(artifact)
            return
        self.tell(Event("", FAILED, "", artifact, "n1", "no"), [h for h in self.honest if h.up])
        if self.random.random() < 0.75:
            del self.blueprints[identity]

    def remove(self, identity: str) -> None:
        self.active.discard(self.blueprints.pop(identity))

    def works(self) -> bool:
        return sum(host.up for host in self.hosts.values()) >= self.majority

    def uptimes(self) -> dict[str, float]:
        return {h.name: self.now + h.clock - h.started for h in self.hosts.values() if h.up}

    def start(self, host: Host) -> None:
        host.up, host.run, host.started = True, host.run + 1, self.now + host.clock
        host.events = []

    # --- the keepers

    def lie(self) -> Report:
        """What the liar says: something huge, something old, or what would empty the cluster."""
        known = [copy.version for host in self.honest for copy in host.copies]
        number = self.random.choice([1, 2**53 - 1, 10**15, *(v.number + 1 for v in known)])
        checksum = digest(self.random.choice([self.state, EMPTY, *self.history]))
        lies = tuple(
            Version(number + n, "9999-12-31T23:59:59Z", checksum) for n in range(0, -2, -1)
        )
        versions = self.random.choice([(), lies[:1], lies, tuple(known[:1]), tuple(known)])
        return Report(versions, mark(versions[0]) if versions else None, "x")

    def told(self, host: Host) -> dict[str, Report]:
        found = {host.name: host.report()}
        for other in self.hosts.values():
            if other is not host and other.up and other.hears and host.hears:
                found[other.name] = self.lie() if other.name == self.liar else other.report()
        return found

    def keep(self, host: Host) -> None:
        """One round of a keeper, as saved_state.py has it."""
        if not host.up or not self.works():
            return
        agreeing = [h for h in self.honest if h.up]
        if len(agreeing) < self.majority:  # the liar's node shows something else
            return
        shown = state_of(self.level, self.blueprints)
        if host.shown[0] != digest(shown):
            host.shown = digest(shown), self.now
        leader = min(h.name for h in self.hosts.values() if h.up)
        keepers = Keepers(host.name, self.names, self.told(host), leader)
        events = [event for h in agreeing for event in h.events]
        quiet = self.now - host.shown[1]
        seen = keeping.Seen(shown, self.active, events, self.uptimes(), quiet, DEFAULT_THRESHOLDS)
        at = self.now + host.clock
        verdict = keeping.consider(seen, host, keepers, self.now, at)
        now, decision, version = verdict.state, verdict.decision, verdict.version
        if decision.action == keeping.RESTORE:
            self.restore(host.copy_of(version).state, host)
            assert self.fine(), "%s restored %s" % (host.name, self.lost())
            self.accept()
        if decision.action == keeping.SAVE:
            host.copies.insert(0, Saved(version, now))
            host.copies = sorted(host.copies, key=lambda copy: copy.version, reverse=True)
            outdated = keeping.outdated([copy.version for copy in host.copies], MOST)
            host.copies = [copy for copy in host.copies if copy.version not in outdated]
            host.damaged.discard(version)
        if decision.action in (keeping.SAVE, keeping.NOTHING):
            runs = {name: claim.run for name, claim in keepers.told.items()}
            host.confirmed = Confirmed(self.now, self.uptimes(), runs)
            keepers = Keepers(host.name, self.names, self.told(host), leader)
            if host.copy and keepers.agree(host.copy.version.digest):
                host.agreed = mark(host.copy.version)
            if host.removals.by_product and host.copy and host.name == leader:
                self.restore(host.copy.state, host)

    def accept(self) -> None:
        """What has come back is wanted, also if it is older than the last wish."""
        self.wishes = {i: a for i, a in self.blueprints.items() if a in self.active}
        if self.state != self.history[-1]:
            self.history.append(self.state)

    def restore(self, saved: State, host: Host) -> None:
        shown = state_of(self.level, self.blueprints)
        for step in difference(saved, shown, DEFAULT_THRESHOLDS).missing:
            if step.kind == "level":
                self.level = int(step.value[5:])
            if step.kind == "blueprint":
                (artifact,) = step.value.own
                assert artifact not in self.broken, "%s applied %s" % (host.name, artifact)
                self.apply(step.name, artifact)

    def some_rounds(self) -> None:
        """Perhaps only some keepers notice something before the next event."""
        count = self.random.choice([0, 1, 1, 2, 6])
        if count == 0:
            self.now += ROUND
            for host in self.random.sample(self.honest, self.random.randrange(len(self.honest))):
                self.keep(host)
        self.rounds(count)

    def rounds(self, count: int) -> None:
        for _round in range(count):
            self.now += ROUND
            for host in self.random.sample(self.honest, len(self.honest)):
                self.keep(host)
            holders = [h for h in self.honest if h.agreed and h.copy and self.fresh(h)]
            if len(holders) >= self.majority and self.state == self.history[-1]:
                self.safe = len(self.history) - 1

    def fresh(self, host: Host) -> bool:
        """Whether a host has noted that a majority has the present state."""
        return host.copy.state == self.history[-1] and host.agreed == mark(host.copy.version)

    # --- what happens

    def change(self) -> None:
        if self.works() and self.fine():
            self.level = self.random.choice([n for n in range(6) if n != self.level])
            self.history.append(state_of(self.level, self.wishes))

    def release(self) -> None:
        """Some tools make an id for each version, and delete the former one or forget it."""
        if not self.works() or not self.fine():
            return
        name, self.releases = self.random.choice(APPLICATIONS), self.releases + 1
        artifact = "org.example:%s:%d.0.0" % (name, self.releases)
        version = self.releases if self.random.random() < 0.5 else 0
        identity = "org.example:%s-app:%d.0.0" % (name, version)
        if self.random.random() < 0.4:
            self.broken.add(artifact)
        for former in [i for i in self.blueprints if i != identity and name in i]:
            if version == 0 or self.random.random() < 0.7:
                self.delete(former)
        self.apply(identity, artifact)
        if artifact in self.active:
            self.wishes = {i: a for i, a in self.wishes.items() if name not in i}
            self.wishes[identity] = artifact
            self.history.append(state_of(self.level, self.wishes))

    def delete(self, identity: str = "") -> None:
        known = sorted({*self.blueprints, *self.wishes})
        if not known or not self.works():
            return
        identity = identity or self.random.choice(known)
        if identity in self.blueprints:
            self.remove(identity)
        self.tell(
            Event("", DELETED, identity), [self.random.choice([h for h in self.honest if h.up])]
        )
        if self.wishes.pop(identity, None):
            self.history.append(state_of(self.level, self.wishes))

    def fail(self) -> None:
        """The product removes a blueprint, because a slice cannot start on a member."""
        running = [i for i, artifact in self.blueprints.items() if artifact in self.active]
        if running and self.works():
            identity = self.random.choice(sorted(running))
            event = Event("", FAILED, "", self.blueprints[identity], "n1", "no")
            self.tell(event, [h for h in self.honest if h.up])
            self.remove(identity)

    def is_asked(self, host: Host) -> bool:
        """Whether all keepers have had the time to ask its node who has deleted what."""
        deletions = [float(e.at) - host.clock for e in host.events if e.kind == DELETED]
        return max(deletions, default=0) < self.now - 2 * ROUND

    def away(self) -> None:
        host = self.random.choice(list(self.hosts.values()))
        others = [h for h in self.hosts.values() if h.up and h is not host]
        if host.up and len(others) >= self.majority and self.is_asked(host):
            host.up = False

    def back(self) -> None:
        for host in self.hosts.values():
            if not host.up:
                self.start(host)

    def restart(self) -> None:
        """A node restarts; the others have the state."""
        host = self.random.choice(list(self.hosts.values()))
        if all(host.up for host in self.hosts.values()) and self.is_asked(host):
            self.start(host)

    def set_clock(self) -> None:
        host = self.random.choice(list(self.hosts.values()))
        host.clock = self.random.choice([0, -30 * YEAR, YEAR, 3600, -3600, 60])

    def deafen(self) -> None:
        host = self.random.choice(list(self.hosts.values()))
        host.hears = not host.hears

    def damage(self) -> None:
        """A bit flips in one saved state. One host at a time has damaged files."""
        hosts = [h for h in self.honest if h.copies]
        if hosts and not any(h.damaged for h in self.honest):
            host = self.random.choice(hosts)
            host.damaged.add(self.random.choice(host.copies).version)

    def power_cut(self, returning: Sequence[str] = ()) -> None:
        """All hosts lose power. Those that return have the state; with a liar, all return."""
        if not self.works():
            return
        for host in self.hosts.values():
            host.up, host.hears = False, True
            if self.random.random() < 0.3:  # a battery is empty, and the time comes later
                host.clock = -30 * YEAR
        self.level, self.blueprints, self.active = 0, {}, set()
        returning = returning or self.returning()
        for name in self.random.sample(returning, len(returning)):
            self.start(self.hosts[name])
            self.rounds(self.random.choice([0, 0, 1, 10]))
            if self.random.random() < 0.3:
                self.hosts[name].clock = 0.0
        for _round in range(LONGEST):
            if self.fine():
                break
            self.rounds(1)
        assert self.fine(), "the cluster shows %s" % self.lost()
        self.accept()
        self.rounds(3)

    def returning(self) -> list[str]:
        if self.liar is None:
            missing = self.random.choice(self.names)
            left = [name for name in self.names if name != missing]
            wanted = self.history[self.safe :]
            holders = [name for name in left if self.hosts[name].copies]
            if len(holders) >= self.majority and any(
                c.state in wanted for n in left for c in [self.hosts[n].copy] if c
            ):
                return left
        return list(self.names)

    def play(self) -> None:
        events = [self.change, *[self.release] * 3, self.delete, self.fail]
        events += [self.away, self.back, self.restart, self.set_clock]
        events += [self.deafen, self.damage, self.power_cut]
        self.rounds(2)
        for _event in range(self.random.randrange(4, 14)):
            event = self.random.choice(events)
            self.log.append("%s at %d" % (event.__name__, self.now - 1.8e9))
            event()
            self.some_rounds()
        self.back()
        self.rounds(2)
        self.log.append("last power cut")
        self.power_cut()


def first_failure(seeds: range) -> str:
    """The first sequence that goes wrong: its seed, what was lost, and its events. Else empty."""
    with mock.patch.object(keeping, "digest", digest):
        for seed in seeds:
            world = World(seed)
            try:
                world.play()
            except AssertionError as error:
                about = "Seed %d, %d hosts, liar: %s" % (seed, len(world.names), world.liar)
                return "\n".join([about, str(error), *world.log])
    return ""


if __name__ == "__main__":
    COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else 10000
    FIRST = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    BEGAN = time.monotonic()
    FAILURE = first_failure(range(FIRST, FIRST + COUNT))
    if FAILURE:
        sys.exit(FAILURE)
    print("%d sequences are fine, %.0f s" % (COUNT, time.monotonic() - BEGAN))
