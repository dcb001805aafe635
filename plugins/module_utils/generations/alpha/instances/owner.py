# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The one object of a task that moves instances. Drains, deployments, repairs and keepers ask it.

It reaches a count in these steps, and no member loses a route or a subscription on the way:

1. Repair what is lost already (route_repair.py), because a plan for a damaged cluster is wrong.
2. Choose one move (route_plan.py): unload an instance, start an extra one, or drain a member and
   put it back on duty. The caller's ``Leeway`` says which members may be drained.
3. Wait until Aether can no longer repeat an earlier write there (repeated_writes.py).
4. Make the move. moves.py keeps the subscriptions. A minimum that is in the way falls only now,
   and only for this unload, so that the autoscaler cannot use it during a wait.
5. Read the route tables again, because the leader decides where an instance starts and which one
   goes. Then continue with 1, until no move is left or the task's time for moves is over.

Where no safe move exists, it raises AetherError or announces the gap. It never hides one: the last
lines of the run repeat each announcement. A caller that lowers a count only for a while notes that
first (debts.py).
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace

from ....basics.errors import AetherError
from ....basics.waiting import wait_for
from ....cluster.extra_instances import NOTE, Extra, describe, from_note, wanted_counts
from ....cluster.model import DRAINING, View
from ....cluster.placement import SETTLING, unsettled, wanted_numbers
from ....cluster.report import short
from ....cluster.routes import Routing
from ....operations.applications.released import read_documents
from ....operations.best_effort import best_effort
from ....operations.routes import check_routes
from ....operations.run_log import time_of_day
from ....operations.session import Session
from ....operations.step_log import StepLog
from ....operations.via_leader import WriteFailed
from ..order.leaving import found_by_address
from .applying import (
    align_blueprints,
    align_lowered_counts,
    apply_again,
    restore_blueprints,
    set_minimums,
)
from .debts import Debts
from .drain_progress import BestEffort, follow_drain
from .forecasts import Forecasts
from .missing_instances import start_missing
from .moves import PER_SLICE, RECOUNTS_AFTER, Moves, surplus_after_move
from .repeated_writes import RepeatedWrites
from .route_plan import Move, RoutePlanner
from .route_repair import KNOWN_WITHIN, NEVER, STARTS_WITHIN, UNLOADS_WITHIN, RouteRepair
from .route_tables import RouteTables, names
from .unload_order import UnloadOrder

# All in seconds.
MOVES_WITHIN = 420.0  # for all moves of one task; its play holds the lock for longer

MOST_FAILED_DRAINS = 2  # of one member
MOST_TRIES = 3  # of the same move at the same counts; the autoscaler may undo it


@dataclass(frozen=True)
class Leeway:
    """What the owner may do for one call, besides changing the counts that it is asked for."""

    member: str = ""  # the one that the caller is about to drain or stop
    spared: Collection[str] = ()  # further members that it never drains
    reserve: Collection[str] = ()  # members that it drains only if no other move lowers a count
    predicts_unloads: bool = False  # unload_order.py saves drains, but can be wrong
    seconds: float = MOVES_WITHIN  # no move begins once those of the task have taken so long


USUAL = Leeway()


def owner_of(session: Session) -> Owner:
    if not isinstance(session.owner, Owner):
        session.owner = Owner(session)
    return session.owner


def _remarks_on(extras: Mapping[str, Extra]) -> list[str]:
    return [*describe(extras), "rolling_restart removes extra instances."] if extras else []


def _is_only_lost_on(member: str, routing: Routing) -> bool:
    has_other_problems = routing.unread or routing.delivery.problems()
    return {loss.member for loss in routing.lost()} == {member} and not has_other_problems


class Owner:
    """Has the memory of its task. ``drained``: the members that it has drained by itself.

    ``keeps_single``: only a repair may run a slice with one instance twice.
    """

    def __init__(self, session: Session):
        self.session = session
        self.moves = Moves(session)
        self.drained: set[str] = set()
        self.keeps_single = False
        self._tables = RouteTables(session)
        self._repair = RouteRepair(session, self._tables, self.moves)
        self.debts = Debts(session, self._tables)
        self.forecasts = Forecasts(session, self._tables, self._repair, self.moves, self._planner)
        self._log = StepLog(session.folder)
        self._order = UnloadOrder()
        self._repeated_writes = RepeatedWrites(session)
        self._failed_drains: Counter[str] = Counter()
        self._warnings: list[str] = []
        self._has_stuck_drain = False
        self._has_moved = False
        self._drained_at = NEVER
        self._seconds_moving = 0.0

    @contextmanager
    def asking_last(self, member: str) -> Iterator[None]:
        """Send the block's moves through other members, because this one drains or stops."""
        before = self.moves.asked_last
        self.moves.asked_last = member
        try:
            yield
        finally:
            self.moves.asked_last = before

    # --- extra instances

    def extras(self) -> dict[str, Extra]:
        """Read the slices that have more instances than wanted, for the sake of routes."""
        return self._tables.extras()

    def want(self, counts: Mapping[str, int], blocked: Collection[str] = ()) -> dict[str, Extra]:
        """Note requested counts. Running instances above them become extra ones.

        ``blocked``: slices that cannot be scaled directly, because their minimum was raised.
        """
        noted = self._tables.noted()
        extras = {artifact: extra for artifact, extra in noted.items() if artifact not in counts}
        planner = self._planner()
        for artifact in planner.above(counts):
            may_do_harm = artifact in planner.routing.hosts or planner.routing.unread
            if counts[artifact] and (may_do_harm or artifact in blocked):
                extras[artifact] = Extra(counts[artifact], planner.layout.targets[artifact])
        # An outdated entry would explain a requested count as extra instances.
        if extras != noted or from_note(self._tables.overrides, counts):
            self._tables.note(extras)
        return extras

    def singletons(self) -> set[str]:
        """Find the slices of which people want one instance. They may have to run only once."""
        targets = self.session.last.layout.targets
        wanted = {**targets, **wanted_counts(self.extras())}
        single = {artifact for artifact in targets if wanted[artifact] == 1}
        return single - self.debts.slices() if single else single

    def doubled_by(self, counts: Mapping[str, int]) -> set[str]:
        """Find the singletons whose routes need a second instance on the way to these counts.

        A count of 0 removes a slice.
        """
        leaving = {artifact for artifact, count in counts.items() if not count}
        lowered = {artifact: count for artifact, count in counts.items() if count}
        singletons = self.singletons().difference(self.extras(), leaving)
        singletons -= {artifact for artifact, count in lowered.items() if count > 1}
        if not singletons:
            return set()
        exposed = self.exposed_by_unloads(lowered) | self._planner(leaving).exposed_by_removal()
        return singletons & exposed

    def kept_single(self) -> set[str]:
        """Find the singletons that no move may double."""
        if not self.keeps_single:
            return set()
        targets = self.session.last.layout.targets
        return {artifact for artifact in self.singletons() if targets[artifact] == 1}

    def take_back(self, artifacts: Collection[str]) -> list[str]:
        """Unload the extra instances of these slices where that is safe. Says which ones stay."""
        counts = {a: extra.wanted for a, extra in self.extras().items() if a in artifacts}
        if not counts:
            return []
        with best_effort(self.session, f"remove the extra instances of {names(counts)}"):
            self._follow(lambda planner: planner.unloading(counts))
            self._update_note()
        return _remarks_on({a: extra for a, extra in self.extras().items() if a in counts})

    def _update_note(self) -> None:
        """Forget the extra instances that have gone, also in the blueprints."""
        if NOTE in self._tables.overrides:
            self._tables.note(self.extras())
            self.align_lowered_counts()

    def member_to_restart(self) -> str:
        """Name a member after whose restart extra instances can go. Empty if there is none."""
        counts = wanted_counts(self.extras())
        member = self._planner().member_to_restart(counts) if counts else ""
        return (
            "" if self.kept_single().intersection(self.session.last.layout.on(member)) else member
        )

    # --- before instances unload

    @property
    def routing(self) -> Routing:
        """How requests and messages reach the slices at the last look."""
        return self._tables.routing

    def exposed_by_unloads(self, counts: Mapping[str, int]) -> set[str]:
        """Find the slices that could lose routes if one of these counts fell now."""
        return self._planner().exposed_by_unloads(counts)

    def can_lower_together(self, artifacts: Collection[str]) -> bool:
        return self._planner().can_lower_together(artifacts)

    def lower(
        self, counts: Mapping[str, int], keep_room: bool = False, leeway: Leeway = USUAL
    ) -> None:
        """Unload instances one at a time. Raises AetherError (``routes_at_risk``).

        ``keep_room``: a drain follows, which an instance on the last free member would block.
        """
        planner = self._follow(
            lambda planner: self._next_lowering(planner, counts, keep_room, leeway), leeway=leeway
        )
        for artifact in planner.above(counts):
            exposed = planner.exposed_by_unload(artifact)
            why = "The cluster has not kept a lower count, or has taken too long."
            if planner.routing.unread:
                why = " ".join(planner.routing.problems())
            elif exposed:
                why = f"With one less, members could lose the routes of {names(exposed)}."
            count = planner.layout.targets[artifact]
            message = f"{short(artifact)} stays at {count} instances. {why}"
            raise AetherError("routes_at_risk", message, restart=planner.member_to_restart(counts))

    def _next_lowering(
        self, planner: RoutePlanner, counts: Mapping[str, int], keep_room: bool, leeway: Leeway
    ) -> Move | None:
        """Choose the move toward these counts that risks least."""
        if safe_unload := planner.unloading(counts):
            return safe_unload
        look = self.session.last
        is_leaders_list = look.layout.witness == look.leader
        may_predict = leeway.predicts_unloads and is_leaders_list and not self._order.was_wrong
        predicting = replace(planner, knows_order=may_predict)
        is_confirmed = self._order.is_confirmed(planner.layout.witness)
        if is_confirmed and (predicted_move := predicting.toward(counts)):
            return predicted_move
        protection = planner.lowering(counts, keep_room)
        if protection and protection.subject not in self.kept_single():
            return protection
        with_reserve = replace(planner, drainable=self._drainable(leeway))
        if drain_of_reserve := with_reserve.toward(counts):
            return drain_of_reserve
        # An unconfirmed prediction is the last resort: else a member would stop without a drain.
        return predicting.unloading(counts)

    def lower_where_easy(self, counts: Mapping[str, int], leeway: Leeway) -> None:
        """Give up those instances that can go without any other move."""
        self.moves.require_allowable(counts)
        self.moves.drop_unplaced(counts)
        self._follow(lambda planner: planner.unloading(counts), leeway=leeway)
        self.align_lowered_counts()

    def announce_instances_on(self, members: Collection[str], seconds: float) -> None:
        """Drain these members if a slice is known on one host only, and they run all the rest."""
        self._follow(lambda planner: planner.announcing_on(members), leeway=Leeway(seconds=seconds))

    def outlast_repeated_writes(self, moves: Iterable[Move]) -> bool:
        """Wait until no repeated start or unload can undo these moves. True if that took time.

        After a stuck drain, every move is a repair: its stale entry may draw calls, and the tables
        have forgotten the instances that are left on that member.
        """
        if self.session.check_mode or self._has_stuck_drain or self._log.has_stuck_drain():
            return False
        return self._repeated_writes.outlast(list(moves), meanwhile=self.repair)

    def lower_at_once(self, counts: Mapping[str, int]) -> None:
        """Unload the instances that ``lower`` has left, although that may cost routes."""
        self.session.observe()
        self._announce_gap(self.exposed_by_unloads(counts))
        for artifact in self._planner().above(counts):
            self.moves.lower(artifact, counts[artifact])

    def shrink(self, artifacts: Collection[str], for_good: bool) -> None:
        """Scale slices down until their removal costs no other one its routes.

        They keep their own minimums, unless they go ``for_good``, without a new version.
        """
        if not (artifacts and self._planner(artifacts).exposed_by_removal()):
            return
        self.session.say(f"Scaling {names(artifacts)} down first, to keep other slices reachable.")
        lowest = self._tables.lowest_counts(artifacts, for_good)
        self.moves.require_allowable(lowest)
        self._follow(lambda planner: planner.shrinking(lowest), artifacts)

    def before_replacement(self, artifacts: Collection[str]) -> None:
        """Make the counts of these versions their minimums, before other versions replace them.

        The autoscaler remembers each version, and would start one again that it can scale down.
        """
        targets = self.session.last.layout.targets
        counts = {artifact: targets[artifact] for artifact in artifacts if artifact in targets}
        with best_effort(self.session, f"keep the autoscaler from {names(counts)}"):
            for document in read_documents(self.session) if counts else ():
                # Applied again, a blueprint would reset such a slice to one instance.
                if all(targets.get(called, 0) <= 1 for called in document.dependencies):
                    shown = self.session.last.layout.minimums
                    own = [a for a in document.slices if a in counts and shown.get(a)]
                    set_minimums(self.session, {artifact: counts[artifact] for artifact in own})

    def before_removal(self, artifacts: Collection[str], fixed: Collection[str] = ()) -> bool:
        """Protect the other slices from the removal of these, or announce a gap and return True.

        ``fixed``: slices whose counts must not change.
        """
        if not (artifacts and self._planner(artifacts).exposed_by_removal()):
            return False
        planner = self._follow(lambda planner: planner.before_removal(fixed), artifacts)
        exposed = planner.exposed_by_removal()
        self._announce_gap(exposed)
        self._repair.make_room(exposed.difference(fixed))
        return bool(exposed)

    def before_drain(self, leeway: Leeway, keep_room: bool) -> None:
        """Protect the slices that are known on the leeway's member only, or announce the gap.

        ``keep_room``: a drain follows, and not a plain stop.
        """
        member = leeway.member
        planner = self._follow(
            lambda planner: planner.before_drain(member, keep_room), leeway=leeway
        )
        if keep_room and self.outlast_repeated_writes([Move("drain", member)]):
            planner = self._planner()
        if planner.routing.unread:
            raise AetherError("routes_at_risk", " ".join(planner.routing.problems()))
        self._announce_gap(planner.exposed_by_drain(member))

    def empty(
        self, member: str, timeout: float = 0.0, watch: Callable[[View], None] | None = None
    ) -> bool:
        """Drain the member as far as possible, and keep the routes. False if a slice has no room.

        The leader may move a slice twice, and then unloads another instance.
        ``watch``: gets the leader's view at each poll.
        """
        expected = set().union(*self._tables.routing.routes.values())

        def keep_routes() -> None:
            view = self.moves.leaders_view()
            moved_twice = surplus_after_move(view, member)
            if moved_twice:
                self._keep_surplus(moved_twice)
            if watch:
                watch(view)
            table = self.session.ask_witness(self.session.dialect.route_table)
            if expected.difference(table or ()):
                self.session.observe()
                self.start_repair(starting=self._planner().moved_by_drain(member))

        is_empty = follow_drain(BestEffort(self.moves, member), timeout, keep_routes)
        if is_empty:
            self.session.observe()
            self.repair()  # nobody does that while the member is stopped
        else:
            self._has_stuck_drain = True
            self._log.note_stuck_drain(True)
            self._keep_surplus(self.session.last.layout.targets)
        return is_empty

    def _keep_surplus(self, artifacts: Collection[str]) -> None:
        """Keep what a drain has started too many as extra instances, if it cannot go safely.

        Else the leader unloads one on any member, when the move has ended or is given up.
        """
        self.session.observe()
        planner = self._planner()
        surplus = [
            artifact
            for artifact in set(planner.with_surplus()).intersection(artifacts)
            if artifact in planner.routing.subscribers or planner.exposed_by_unload(artifact)
        ]
        self._keep_as_extras({artifact: planner.counted(artifact) for artifact in surplus})

    def _keep_as_extras(self, counts: Mapping[str, int]) -> None:
        """Raise counts to what the leader counts, and say so: a later move has to lower them."""
        self._repair.raise_counts(counts)
        for artifact, count in counts.items():
            sentence = (
                f"At {time_of_day(time.time())}, Aether counted too many instances of"
                f" {short(artifact)}, after a stale entry or a stuck drain. Its count was raised to"
                f" {count} for a while, because an unload could have failed requests."
            )
            self.session.say(sentence)
            self._warn(sentence)

    def _announce_gap(self, exposed: Collection[str]) -> None:
        if not exposed or self.session.check_mode:
            return
        self.session.say(
            f"Requests to {names(exposed)} may fail for a few seconds: the members forget"
            " these routes until another instance has started."
        )
        self._warn(
            f"Requests to {names(exposed)} may have failed for a few seconds after"
            f" {time_of_day(time.time())}, when the members could forget these routes."
        )

    def _warn_if_singleton(self, artifact: str) -> None:
        if artifact in self.singletons().difference(self.extras()):
            self._warn(
                f"{short(artifact)} should have one instance, and got a second one at"
                f" {time_of_day(time.time())} to keep its routes."
            )

    def _warn(self, sentence: str) -> None:
        """Keep a sentence for the task's result, and for the last lines of its run."""
        self._log.note_warning(sentence)
        self._warnings.append(f"Warning: {sentence}")

    # --- afterwards

    def start_repair(self, starting: Collection[str] = ()) -> list[str]:
        """Start an instance of each slice with lost routes, and return those slices.

        ``starting``: slices whose routes may not be announced yet.
        """
        return self._repair.start(starting)

    def repairable(self) -> set[str]:
        return self._repair.repairable()

    def repair(self, ignored: Collection[str] = ()) -> None:
        """Repair lost routes, and wait for that. Only ``finish`` judges the outcome."""
        self._repair.complete(ignored)

    def finish(self, dispensable: str = "") -> list[str]:
        """Remove extra instances, announce slices that are known on one host only, and judge.

        Returns remarks. Raises AetherError (``lost_routes``).
        ``dispensable``: a drained member. Routes that only it lacks are a warning then.
        """
        if self.session.check_mode or not self.session.dialect.TOPOLOGY:
            return []
        for artifact, count in self._repair.unfinished().items():
            self.moves.scale(artifact, count, STARTS_WITHIN)
        self._repair.restore_minimums()
        if self.session.actions:
            self.unload_surplus()
        self._follow(lambda planner: planner.draining(sorted(planner.routing.delivery.misdirected)))
        planner = self._remove_extras()
        if self.session.actions:  # a second run changes nothing
            planner = self._lower_risk(planner)
            self.unload_surplus()  # those moves can leave a stale entry, too
        extras = self.extras()
        self._update_note()
        if _is_only_lost_on(dispensable, planner.routing):
            problems = " ".join(planner.routing.problems())
            self._warn(f"{problems} Send it no requests until it is back on duty.")
        elif planner.routing.problems():
            start_missing(self.session, self.session.last)  # no count is left to raise
            check_routes(self.session)
        remarks = [*self._warnings, *_remarks_on(extras)]
        lacking = planner.lacking() if self._has_moved else ()
        if lacking:
            remarks.append(f"Warning: an instance of {names(lacking)} is missing. Run status.")
        return remarks

    def _remove_extras(self) -> RoutePlanner:
        return self._follow(lambda planner: planner.toward(wanted_counts(self.extras())))

    def _lower_risk(self, planner: RoutePlanner) -> RoutePlanner:
        """Drain forgotten hosts as long as that helps: each drain may also leave stale entries."""
        while self._seconds_moving < USUAL.seconds and not planner.routing.unread:
            at_risk = planner.routing.at_risk()
            move = planner.announcing(at_risk)
            if move is None:
                break
            self._make(move, planner.routing)
            planner = self._remove_extras()
            if len(planner.routing.at_risk()) >= len(at_risk):
                break
        return planner

    # --- blueprints; applying them with the wanted counts moves no instance

    def align_blueprints(self, artifacts: Collection[str]) -> None:
        """Write the counts of these slices into their blueprints, by which a new leader may go."""
        align_blueprints(self.session, artifacts)

    def align_lowered_counts(self) -> None:
        """Without that the counts are reached, too, but a new leader may start more instances."""
        with best_effort(self.session, "write the lower counts into the blueprints"):
            align_lowered_counts(self.session)

    def restore_blueprints(self, artifacts: Collection[str], minimums: Mapping[str, int]) -> None:
        """After a drain, give the blueprints their counts and these minimums back."""
        restore_blueprints(self.session, artifacts, minimums)

    def keep_from_autoscaler(self, artifacts: Collection[str]) -> None:
        """Make the present counts of these slices their minimums."""
        targets = self.session.last.layout.targets
        set_minimums(self.session, {artifact: targets[artifact] for artifact in artifacts})

    def restore_versions(self, reasons: Mapping[str, str]) -> list[str]:
        """Bring back versions that the autoscaler has replaced. ``reasons``: a sentence for each.

        Returns a sentence for each blueprint.
        """
        return apply_again(self.session, wanted_numbers(self.session.last), reasons)

    # --- moving

    def _planner(self, leaving: Collection[str] = (), leeway: Leeway = USUAL) -> RoutePlanner:
        untouched = set(leeway.reserve) - self.drained
        return self._tables.planner(self._drainable(leeway) - untouched, leaving)

    def _drainable(self, leeway: Leeway) -> frozenset[str]:
        look = self.session.last
        # A keeper cannot note a drain on the other hosts, so nobody would undo it.
        may_drain = not self.session.watches and DRAINING not in look.layout.states.values()
        untried = {m for m in look.healthy if self._failed_drains[m] < MOST_FAILED_DRAINS}
        spared = {leeway.member, *leeway.spared, *found_by_address(look)}
        # A drain starts the replacement before it unloads an instance.
        spared.update(host for single in self.kept_single() for host in look.layout.hosts[single])
        return look.layout.on_duty & (untried - spared) if may_drain else frozenset()

    def _follow(
        self,
        choose: Callable[[RoutePlanner], Move | None],
        leaving: Collection[str] = (),
        leeway: Leeway = USUAL,
    ) -> RoutePlanner:
        """Make moves until none is left. Returns the situation then."""
        tries: Counter[tuple[Move | None, str]] = Counter()
        has_waited = False
        while True:
            planner = self._planner(leaving, leeway)
            if planner.routing.problems():
                self.repair(leaving)
                planner = self._planner(leaving, leeway)
            clearing = planner.clearing() if self._has_moved else None
            move = clearing or choose(planner)
            if move is None or planner.routing.unread or self._seconds_moving >= leeway.seconds:
                return planner
            if not has_waited and self.outlast_repeated_writes([move]):
                has_waited = True
                continue  # the cluster may have changed meanwhile
            has_waited = False
            situation = (move, str(sorted(planner.layout.targets.items())))
            tries[situation] += 1
            if tries[situation] > MOST_TRIES:
                return planner
            self._make(move, planner.routing)

    def _make(self, move: Move, before: Routing) -> None:
        """Make a move, and wait until the tables show it."""
        began = time.monotonic()
        if move.kind == "drain":
            self._drain(move.subject)
            self._drained_at = time.monotonic()
        elif move.kind == "unload":
            self._unload(move.subject)
        else:
            self.session.say(f"Starting an extra instance to keep {short(move.subject)} reachable.")
            self._warn_if_singleton(move.subject)
            self._repair.add([move.subject])
            waiting = [f"Waiting for the extra instance of {short(move.subject)} to start."]
            self.moves.until(
                lambda: waiting if self._repair.is_short(move.subject) else [], STARTS_WITHIN
            )
        self._has_moved = True
        self._wait_until_announced(before)
        self._seconds_moving += time.monotonic() - began

    def unload_surplus(self) -> None:
        """Make the leader unload instances above a count now, not within 30 s after the play.

        Those that could cost routes become extra instances instead, if the members can hold them.
        """
        layout = self.session.last.layout
        if DRAINING in layout.states.values():
            return
        for artifact in self._planner().with_surplus():
            planner = self._planner()
            count = planner.counted(artifact)
            if planner.exposed_by_unload(artifact) and count <= len(layout.on_duty):
                self._keep_as_extras({artifact: count})
                self.session.observe()
            else:
                self.moves.scale(artifact, layout.targets[artifact])

    def _unload(self, artifact: str) -> None:
        before = self._planner().layout
        count = before.targets[artifact] - 1
        self.moves.allow_count(artifact, count)
        # A count that is set during the recount is carried out twice. An unload waits for its own.
        time.sleep(max(0.0, self._drained_at + RECOUNTS_AFTER - time.monotonic()))
        try:
            self.moves.scale(artifact, count, RECOUNTS_AFTER)  # an entry that stays longer is stale
        except WriteFailed as error:
            if not error.is_below_minimum:  # the autoscaler has just raised it
                raise
        self._order.compare(artifact, before, self.session.last.layout)

    def _drain(self, member: str) -> None:
        """Move the member's instances, and put it back on duty."""

        def is_over() -> bool:
            """Tell whether the leader has also moved the stale entries, which removes them."""
            view = self.moves.leaders_view()
            return view.lifecycle.get(member) != DRAINING

        self.session.say(f"Moving {member}'s instances, so that all members learn their routes.")
        is_noted = bool(self.debts.of(member))  # by an earlier step, with counts to restore
        if not is_noted:
            self.debts.note(member)
        self.drained.add(member)
        is_empty = False
        with best_effort(self.session, f"move the instances of {member}"):
            is_empty = self.empty(member)
            wait_for(is_over, 2 * PER_SLICE if is_empty else 0)
        if not is_empty:
            self._failed_drains[member] += 1
        self.session.observe()
        if is_empty:
            with best_effort(self.session, f"keep {member} free"):
                self._drop_unplaced_extras()
        self.moves.activate(member)
        if not is_noted:
            self.debts.drop(member)
        if not is_empty:  # the leader now unloads what the drain has started too many
            self.moves.until(lambda: unsettled(self.session.last)[:1], UNLOADS_WITHIN, SETTLING)

    def _drop_unplaced_extras(self) -> None:
        """Give up the extra instances that found no member during a drain. That unloads nothing.

        ``_keep_surplus`` has to count the drained member's stale entry. Once that member is back on
        duty, the leader would start an instance for it, and no member would be free any more.
        """
        planner = self._planner()
        counts = {}
        for artifact, extra in self.extras().items():
            fitting = max(extra.wanted, planner.counted(artifact), len(planner.layout.on_duty))
            if fitting < extra.running:
                counts[artifact] = fitting
        self._repair.raise_counts(counts)

    def _wait_until_announced(self, before: Routing) -> None:
        """Wait until the tables have the instances that have started since ``before``."""

        def lacks() -> list[str]:
            now = self._tables.routing
            late = [a for a in now.routes if now.forgotten_hosts(a) - before.hosts.get(a, set())]
            return [f"Waiting for the routes of {names(late)}."] if late else []

        self.moves.until(lacks, KNOWN_WITHIN)
