# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A keeper restarts its own node when that helps the cluster."""

from __future__ import annotations

import time
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

from ....basics.waiting import Lasting
from ....cluster.delivery import Delivery
from ....cluster.entries import OLD_AFTER
from ....cluster.look import Look
from ....cluster.membership import held_by
from ....cluster.model import Trouble, View
from ....cluster.stale_entries import below_minimum, harmful, shown_by_all
from ....host.installed.booting import is_locked
from ....host.notes.notes import RESTART_NODE
from ....host.system.liveness import hangs
from ....operations.applications.released import read_held_slices
from ....operations.session import Session
from ....operations.state.upkeep import RENEWAL, KeeperHost, log
from ....operations.via_leader import accepts_writes
from ....saving import stored
from ....saving.keepers import may_stop_hung_nodes
from ....saving.keeping import ran_on
from ....saving.shelf import clock
from ..dialect.api import v1
from .own_drain import can_stop_unnoticed, drained

NOTICED = 20.0  # seconds until the members have noticed that a node is gone
# Seconds without a majority before the keeper acts: if too few members answer, and if they answer
# and do not come together. A cluster that forms may need more than two minutes, because its nodes
# wait for earlier ones. Once all of them run, it has FORMED seconds more.
ALONE, STUCK, FORMED = 20.0, 150.0, 30.0
# Seconds after its start. The slowest node on a busy machine needed less than half of that.
NEVER_READY = 90.0
HUNG_AFTER = 45.0  # seconds without any answer; a shorter pause may be a garbage collection
STAYS_SO = 8.0  # seconds after its start; a ready node that is out of sync then stays so
TURN = 60.0  # seconds in which another keeper notices that its node is out of sync, and restarts it


class OwnNode:
    """``due``: when it acts if there is no majority until then, and whether the node is left over.

    ``behind_since``: since when it may restart a node that is out of sync.
    """

    def __init__(self, host: KeeperHost):
        self.host = host
        self.due: tuple[float, bool] | None = None
        self.behind_since: float | None = None
        self._wrote = float("-inf")  # when the cluster last accepted a write
        self._silence = Lasting()
        self._silent_run = ""  # the start of the node that the silence is of

    def restart(self, why: str, away: float = 0, kill: bool = False) -> None:
        """``away``: seconds until it starts again. ``kill``: it ends by SIGKILL."""
        log("%s The keeper restarts %s." % (why, self.host.me))
        order = f"{away:.0f} kill\n" if kill else f"{away:.0f}\n"
        stored.write(Path(self.host.config.folder, RESTART_NODE), order.encode())
        self.host.restarts = True

    def restart_if_hung(self, session: Session, look: Look) -> bool:
        """Kill a node that has long been silent. Returns whether that is done, or about to be.

        SIGTERM would wake a frozen process with its old state, or take aether_stop_timeout.
        """
        if not self._is_silent(session, look):
            return False
        me = self.host.me
        config = self.host.config
        if not config.restore or is_locked(config.lock):
            return False
        if not may_stop_hung_nodes(self.host.all_keepers(look).told, look):
            self.host.say(f"{me} hangs, and may have the only copy of the state. It is left alone.")
            return False
        # Without a majority, the nodes that start wait for each other (booting.py).
        turns = turns_before(look, me) if look.quorate else 0
        is_early = self._silence.seconds < HUNG_AFTER + turns * TURN
        if is_early or (look.quorate and not self.host.may_change(look)):
            self.host.say(f"{me} does not answer. The keeper restarts it if it stays so.")
            return True
        is_dropped = look.quorate and not held_by(look, me)
        why = f"{me} has not answered for {self._silence.seconds:.0f} s."
        self.restart(why, away=0 if is_dropped else NOTICED, kill=True)
        return True

    def _is_silent(self, session: Session, look: Look) -> bool:
        """Also follows for how long this start of the node has been so."""
        me = self.host.me
        if look.members[me].answers:
            self._silence.reset()
            return False
        run = self.host.run_of_node()
        if run != self._silent_run:
            self._silence.reset()
            self._silent_run = run
        port = urlsplit(session.endpoint_of(me).url).port
        return self._silence.has_lasted(run and port and hangs(port), 0.0)

    def restart_if_writes_hang(self, session: Session, look: Look) -> bool:
        """After the start of a member, all may wait for a vote that is never sent again.

        Mostly, a restart of the oldest member ends that (docs/product.md 2). So its keeper tests
        it, once after each start, and as long as the cluster shows slices that do not run.
        """
        newest_start = time.monotonic() - min(look.uptimes.values(), default=0)
        missing = harmful(session.entries.not_running(OLD_AFTER), look.layout)
        is_tested = self._wrote > newest_start and not missing
        if is_tested or self.host.me != look.oldest or not self._is_spare(look):
            return False
        if self._can_write(session) is not False:
            return False
        with self.host.out_of_balancer():  # a drain would need writes
            if self._is_spare(session.look()):
                self.restart("All writes hang, although the members are connected.")
        return True

    def restart_if_out_of_sync(self, look: Look) -> bool:
        """Only while the others have a majority, and one member after the other.

        The survivor of a lost majority may have no state. A node that lost the others while it
        started never gets ready (docs/product.md 2).
        """
        me = self.host.me
        own, uptime = look.members[me], look.uptimes.get(me, 0)
        is_fine = own.has_state if own.ready else uptime <= NEVER_READY
        if is_fine or not (self.host.may_change(look) or self._holds_up_the_others(look)):
            self.behind_since = None
            return False
        now = time.monotonic()
        self.behind_since = self.behind_since or now
        if now - self.behind_since < turns_before(look, me) * TURN:
            self.host.say("%s is out of sync. Another member may restart first." % me)
            return False
        with self.host.out_of_balancer():
            if not is_locked(self.host.config.lock):  # a play may have begun meanwhile
                self.restart(f"{me} is out of sync.")
        return True

    def restart_if_slices_are_lost(self, session: Session, look: Look) -> None:
        """The cluster may show slices on the node that it does not run.

        This happens to a member that returns to the survivor of a lost majority, and the cluster
        starts no others (docs/product.md 5). When the members notice that the node is gone, they
        remove these entries. One member after the other does that. An entry that only some members
        show may come back after each restart, and is left to a play. So is a restart that clients
        would notice, while each slice has its minimum.
        """
        me = self.host.me
        missing = harmful(shown_by_all(session.entries.shown_by, look), look.layout)
        if me != min((node for _artifact, node in missing), default=None):
            return
        lost = ", ".join(artifact for artifact, node in missing if node == me)
        why = "%s does not run %s." % (me, lost)
        held = read_held_slices(session)
        if not (below_minimum(missing, look.layout, held) or can_stop_unnoticed(session, me)):
            self.host.say(
                f"{why} Its restart would fail requests, and is left to the playbook site."
            )
            return
        self._restart_gracefully(session, look, why)

    def restart_if_it_misdirects(self, session: Session, look: Look, delivery: Delivery) -> bool:
        """It may keep a wrong topic name, or call a node that has left. One member at a time."""
        reasons = delivery.restart_reasons()
        if self.host.me != min(reasons, default=None):
            return False
        self._restart_gracefully(session, look, reasons[self.host.me])
        return True

    def _restart_gracefully(self, session: Session, look: Look, why: str) -> None:
        can_leave = self._is_spare(look) and not self.host.is_a_member_returning()
        if not (can_leave and self._can_write(session)):
            self.host.say(
                f"{why} The keeper restarts it when the cluster can lose it, and accepts writes."
            )
            return
        # Each wait gives a play time to begin, and another member time to fail.
        with self.host.out_of_balancer():
            if not self._is_spare(session.look()):
                return
            with drained(self.host):
                if self._is_spare(session.look()):
                    self.restart(why, NOTICED)

    def regain_majority(self, session: Session, look: Look) -> None:
        """Bring the members together again after a lost majority. Nodes that boot wait for that.

        When enough hosts are back, the own node restarts: the cluster forms anew, and the keepers
        restore the state, as after a power cut. Members that joined this node instead would be
        shown with slices that they do not run (docs/product.md 5).
        """
        me, shelf, now = self.host.me, self.host.shelf, time.monotonic()
        if self.host.ignored:
            self.host.ignore("")  # there is no majority without that member, either
            return
        other = contradicting(look, me)
        if other:
            text = "%s shows something that no other member has. It is ignored for %d minutes."
            self.host.say(text % (other, RENEWAL // 60))
            self.host.ignore(other)
            return
        if look.is_majority_unconfirmed:  # the cluster works, so a restart could only do harm
            self.host.say(
                f"Nothing is saved: this keeper does not know {', '.join(look.absent_running)}."
                " Finish the change of members, or run keeper with the current inventory."
            )
            self.due = None
            return
        self.host.say("Nothing is saved while the cluster has no majority.")
        if is_locked(self.host.config.lock):
            self.due = None
            return
        # The others have lost their state, and this node has it, as it has run on.
        run = {me: self.host.run_of_node()}
        has_run_on = me in ran_on(shelf.confirmed, look.uptimes, clock(), run, me)
        left_over = len(look.uptimes) < look.needed and has_run_on
        if self.due is None or self.due[1] != left_over:
            self.due = now + (ALONE if left_over else STUCK), left_over
        if len(look.uptimes) == len(look.ids) and max(look.uptimes.values()) < STUCK:
            self.due = min(self.due[0], now + FORMED), left_over
        if now < self.due[0]:
            return
        others = self.host.other_keepers()
        are_saved = shelf.copy and sum(bool(r.versions) for r in others.values()) + 1 >= look.needed
        # A new cluster has no leader without its first member (docs/product.md 2).
        has_first = min(look.ids) in (me, *others)
        if self.host.config.restore and are_saved and has_first:
            self.restart("The majority was lost, and enough hosts are back. It bootstraps.")
        elif left_over and others and look.members[me].ready:
            # Perhaps the first member never returns. Then the others can only join this node, and
            # not before it notices the loss.
            log("%s has not noticed that the majority is lost. The keeper makes it notice." % me)
            session.ask(me, v1.make_it_send)
            self.due = None

    def _holds_up_the_others(self, look: Look) -> bool:
        """Whether a new cluster waits for the own node alone, and in vain.

        A node that is ready, and has missed the election of the leader, stays out of sync.
        """
        me, config = self.host.me, self.host.config
        is_last = look.leader and {*look.healthy, me} == set(look.ids)
        stays_so = look.members[me].ready and look.uptimes.get(me, 0) > STAYS_SO
        return bool(is_last and stays_so and config.restore) and not is_locked(config.lock)

    def _is_spare(self, look: Look) -> bool:
        """Whether the cluster can lose the node now, and nobody changes anything."""
        return look.survives_without.get(self.host.me, False) and self.host.may_change(look)

    def _can_write(self, session: Session) -> bool | None:
        """As ``accepts_writes``. It also notes the time of an accepted write."""
        with self.host.connect() as writing:
            accepts = accepts_writes(writing, self.host.me)
        if accepts:
            self._wrote = time.monotonic()
        return accepts


def turns_before(look: Look, me: str) -> int:
    """How many turns the own node waits. No other member that is not in sync gets the same number.

    Nodes that start together never connect (docs/product.md 2). One that does not answer may be
    in its restart. A node that has started after another one goes last, so that restarts which do
    not help hold up nobody.
    """
    behind = sorted({me, *(node for node, member in look.members.items() if not member.in_sync)})
    oldest = max(look.uptimes.get(node, 0) for node in behind)
    is_younger = oldest - look.uptimes.get(me, 0) > TURN
    return behind.index(me) + (len(behind) if is_younger else 0)


def contradicting(look: Look, me: str) -> str:
    """The other member without which there is a majority. Empty if there is none.

    A member that shows something goes before members that show nothing (look.py). So in an empty
    cluster, a single wrong answer looks like a lost majority.
    """
    for view in look.answering:
        silent = View(view.endpoint, view.id, trouble=Trouble("ignored", "contradicts the others"))
        rest = replace(look, views=tuple(silent if v.id == view.id else v for v in look.views))
        if view.id != me and rest.holds("majority"):
            return view.id
    return ""
