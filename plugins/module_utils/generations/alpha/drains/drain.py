# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drains a node, or puts it back on duty.

The product does not report a drain that is stuck, or that a restart has cancelled, and refuses one
with HTTP 200 (docs/product.md 5). So each step is followed in every member's view.

How to undo a drain is noted before the first write. A drain that cannot be finished is
undone, by this run or by the next.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import nullcontext
from http import HTTPStatus

from ....basics.causes import explain
from ....basics.errors import AetherError, Data, Options
from ....basics.option_names import named
from ....basics.options import with_defaults
from ....cluster.drain_plan import (
    Counts,
    DrainPlan,
    plan_drain,
    what_is_left,
    why_not_drained,
)
from ....cluster.extra_instances import wanted_counts
from ....cluster.look import NO_VIEW, Look
from ....cluster.model import DECOMMISSIONED, ON_DUTY
from ....cluster.placement import NEXT_SLICE_AFTER, SETTLING, unsettled
from ....cluster.report import short
from ....cluster.unasked import lacking_endpoints
from ....operations.members.drain import ARGUMENT_SPEC
from ....operations.session import Session, common_result
from ....operations.step_log import StepLog
from ....operations.via_leader import WriteFailed, ask, key_refusals, refused
from ..instances.drain_progress import Strict, follow_drain
from ..instances.minimums import own_minimum
from ..instances.moves import OFF_DUTY, PATIENCE
from ..instances.owner import Leeway, owner_of
from ..instances.route_plan import Move
from ..instances.route_tables import names
from .room import make_room
from .room_advice import safe_way, unsafe_way

LOADS = ("LOAD", "LOADING")

MAY_FAIL = "Making room can cost routes, so requests may fail until the slices have moved."
WOULD_RUN_TWICE = (
    "Making room for the drain of {node} could cost the routes of {singletons}. A second instance"
    " would prevent that, but a slice with one instance may have to run only once."
)
UNDO_LATER = "The next run of aether_drain undoes it, unless that drains the same member again."
START_IT = "It does not answer. Start it with the playbook site, which also ends its drain."
NOT_RESTORED = "Not restored: {}. When status shows a healthy cluster, run the playbook site."
CANNOT = "The API '%s' can neither scale slices nor put a node back on duty."
RESTART_IT = "Restart %s, and it is on duty again."


def run(params: Options, session: Session) -> Data:
    """Drain a node, put it back on duty, or only end the interrupted drains.

    Raises AetherError: ``refused``, ``not_drained``, ``called_off``, ``not_active``,
    ``not_settled``, ``write_failed``, ``no_member_answers``, ``cannot``, ``intent``, ``busy``,
    ``bad_input``, ``unexpected``, ``routes_at_risk``, ``lost_routes``.
    """
    state, name, dialect = params["state"], params["name"], session.dialect
    if state == "settled":
        name = ""
    elif not (dialect.CAN_ACTIVATE or state == "drained" and not params["make_room"]):
        advice = f"Drain without {named('make_room')}." if state == "drained" else RESTART_IT % name
        raise AetherError("cannot", f"{CANNOT % dialect.NAME} {advice}")
    owner = owner_of(session)
    lock = owner.debts.intents.locked(name) if name and not session.check_mode else nullcontext()
    with lock, owner.asking_last(name):
        drain = Drain(name, params, session)
        try:
            drain.finish_interrupted()
            if not name:
                return drain.result("")
            outcome = drain.activate() if state == "active" else drain.drain()
            # No member may be free for the instance that would repair the drained one's routes.
            accepts_loss = state == "drained" and "lost_routes" in params["allow"]
            last_remarks = owner.finish(dispensable=name if accepts_loss else "")
            return drain.result(" ".join([outcome, *drain.remarks, *last_remarks]))
        except AetherError as error:
            error.data = {"node": name, "result": drain.result(""), **error.data}
            raise


def settle(session: Session) -> None:
    """End the drains that hold no member on purpose, and restore their counts."""
    run(with_defaults(ARGUMENT_SPEC, state="settled"), session)


def _with_advice(error: AetherError, *ways: str) -> AetherError:
    if error.kind == "routes_at_risk":
        error.message = " ".join(filter(None, [error.message, *ways]))
    return error


class Drain:
    """One run.

    ``intent``: how to undo the drain of ``node``, as on disk; empty if nothing is left to undo.
    ``interrupted``: what was done about interrupted drains, as sentences.
    ``started_again``: whether the drain was started again after it was cancelled, or was stuck.
    """

    def __init__(self, node: str, params: Options, session: Session):
        self.node = node
        self.params = params
        self.session = session
        self.check_mode = session.check_mode
        self.dialect = session.dialect
        self.owner = owner_of(session)
        self.debts = self.owner.debts
        self.intents = self.debts.intents
        self.moves = self.owner.moves
        session.look()
        self.intent = self.debts.of(node)
        self.interrupted: list[str] = []
        self.remarks: list[str] = []
        self.made_room: Counts = {}
        self.started_again = 0
        self.may_be_repeated = False  # then the request counts as no change
        self.expected: Data = {}  # in check mode, what would differ in the picture
        self.before = self.picture()

    @property
    def look(self) -> Look:
        return self.session.last

    # --- the three states that a task may want

    def drain(self) -> str:
        """Drain the node, or undo what was done."""
        text = "%s is drained already."
        if why_not_drained(self.look, self.node):
            if self.check_mode and self.interrupted:
                return "Then %s would be drained, unless that is refused." % self.node
            extras_before = self.owner.extras()
            try:
                self._follow_plan()
            except Exception as error:
                if self.intent.get("phase") != "draining" or self.check_mode:
                    raise
                raise self._undone(error, extras_before) from None
            text = "%s would be drained." if self.check_mode else "%s is drained."
        elif not self.dialect.HAS_LIFECYCLE and self.node in self.look.survives_without:
            self._drain_empty_node()
            text = "%s runs no slices."
        if self.intent:
            self._note("drained", {})
        return text % self.node

    def activate(self) -> str:
        restore = self.intent.get("restore", {})
        text = self._undo(self.node, restore)
        if self.check_mode:
            return text
        layout = self.look.layout
        text = " ".join([text, *unsettled(self.look, restore)])
        # While another member is down, a restored count can be higher than the members can run.
        awaited = [a for a in restore if set(layout.active(a)) != layout.on_duty]
        if unsettled(self.look, awaited):
            raise AetherError("not_settled", text)
        return text

    def finish_interrupted(self) -> None:
        """Finish or undo the drains that an interrupted run has left."""
        if not self.check_mode:
            self.intents.remove_ended()
        # Members return to duty first, because the restored instances may need them.
        for intent in sorted(self.intents.all(), key=lambda note: bool(note["restore"])):
            node, states = intent["node"], self.moves.states(intent["node"])
            is_off_duty = states == {None} or states & OFF_DUTY and intent["hold"]
            is_meant = self._is_member(node) and (is_off_duty or node == self.node)
            if is_meant and intent["phase"] == "drained":
                continue  # it is drained on purpose, or is starting now
            was_held = intent["hold"] and intent["phase"] == "drained"
            outcome = "has ended" if was_held else "was interrupted"
            text = f"The drain of {node} {outcome} (since {intent['since']})."
            if not self.node and not (self.look.leader and self.look.holds("majority")):
                # Nothing can be written, and the play that starts the members must go on.
                text += " It is undone when the cluster has a majority and a leader again."
            elif node != self.node:
                with nullcontext() if self.check_mode else self.intents.locked(node):
                    text += " " + self._undo(node, intent["restore"])
            self.interrupted.append(text)

    # --- drain

    def _drain_empty_node(self) -> None:
        """Send the request although nothing will show it: the node might get slices otherwise."""
        refusals = [refusal for refusal in self._planned().refusals if refusal.code == "majority"]
        if refusals:
            raise refused(refusals)
        request = self.dialect.drain(self.node)
        try:
            self.moves.write(request, f"drain {self.node}", lambda: False, only=self.node)
        except WriteFailed as error:
            if error.status != HTTPStatus.CONFLICT:  # it drains already
                raise
        self.may_be_repeated = True

    def _follow_plan(self) -> None:
        """Look, decide, act, wait. A drain that is cancelled or stuck is started again once."""
        node = self.node
        for attempt in range(2):
            self.started_again = attempt
            scale = self._plan()
            keeps_routes = True
            if scale:
                keeps_routes = self._make_room(scale)
            else:
                self._note("draining", {})
            is_new = bool(scale) or not self.moves.states(node) & OFF_DUTY
            if is_new and keeps_routes:  # else a repair would take the room again
                self._protect_routes()
            if is_new:
                self.expected.update({node: DECOMMISSIONED, "slices": []})
            policy = Strict(self.moves, node, is_new, self._lacks_room)
            if follow_drain(policy, self.params["timeout"], self._look_and_repair):
                return
        text = "Something else cancelled the drain of %s again, such as a restart."
        raise AetherError("called_off", text % node)

    def _plan(self) -> Counts:
        """Find the slices to scale first. Raises AetherError with all reasons against the drain."""
        if self.interrupted or self.started_again:  # refusals may pass, as after a restart
            self.moves.until(lambda: [r.sentence for r in self._planned().refusals], PATIENCE)
        self.session.look()
        if self._doubtful_refusals():
            self.moves.until(self._doubtful_refusals, PATIENCE)
            self.session.look()
        plan = self._planned()
        refusals = [*plan.refusals, *key_refusals("OPERATOR", self.session)]
        if refusals:
            nothing = "" if self.intent.get("phase") == "draining" else ", no changes were made"
            text = "The drain of %s is refused%s: %s" % (self.node, nothing, explain(refusals))
            if not self.dialect.HAS_LISTS:
                text = f"{text} {lacking_endpoints(self.look)}".rstrip()
            raise AetherError("refused", text, refusals=[r.as_data() for r in refusals])
        return plan.scale

    def _doubtful_refusals(self) -> list[str]:
        """Find those that a stale entry may cause. It takes several looks to recognize one."""
        refusals = self._planned().refusals if self.session.entries.contradicted else []
        return [refusal.sentence for refusal in refusals if refusal.code == "unsettled"]

    def _planned(self) -> DrainPlan:
        params, deployments = self.params, []
        try:
            if self.look.reliable:
                deployments = ask(self.session, self.dialect.deployments)
        except AetherError as error:
            if error.data["trouble"] != "not_aether":  # an old release has none
                deployments = ["not certain: %s" % error.message.rstrip(".")]
        may_lower = params["make_room"]
        minimums = self._own_minimums()
        return plan_drain(self.look, self.node, may_lower, params["allow"], deployments, minimums)

    def _own_minimums(self) -> dict[str, int]:
        """Read those of the slices on the node whose minimum forbids one instance less."""
        seen = self.look.layout
        return {
            artifact: own_minimum(self.session, artifact) or 1
            for artifact in seen.on(self.node)
            if seen.minimums.get(artifact, 0) >= seen.targets.get(artifact, 0) > 1
        }

    def _make_room(self, scale: Counts) -> bool:
        """Lower these counts, and say whether every route has stayed reachable."""

        def prepare(_counts: Mapping[str, int]) -> None:
            self._note("draining", scale)
            self._put_on_duty(self.node)  # slices of a node that drains cannot be scaled

        counts = {artifact: change["to"] for artifact, change in scale.items()}
        # Extra instances are the collection's own, so they are no reason to refuse a drain.
        may_lose_routes = "lost_routes" in self.params["allow"] or bool(self.owner.extras())
        singletons = self.owner.exposed_by_unloads(counts) & self.owner.singletons()
        has_consent = {"only_instance", "lost_routes"}.intersection(self.params["allow"])
        protected = set() if has_consent else singletons.difference(self.owner.extras())
        # Before the first unload, which makes the tables forget a member.
        ways = [self._safe_way(counts, protected), unsafe_way(singletons)]
        try:
            if protected:
                message = WOULD_RUN_TWICE.format(node=self.node, singletons=names(protected))
                raise AetherError("routes_at_risk", message, restart="")
            keeps_routes = make_room(
                self.owner, counts, prepare, Leeway(self.node), may_lose_routes
            )
        except AetherError as error:
            raise _with_advice(error, *ways) from None
        if not keeps_routes:
            self.remarks.append(MAY_FAIL)
        if self.check_mode:
            self.expected.update({a: f"{count} wanted" for a, count in counts.items()})
            self.remarks += self.owner.forecasts.of_counts(counts)
            return keeps_routes
        self.moves.until(lambda: unsettled(self.look, counts), PATIENCE, SETTLING)
        self._plan()  # meanwhile, the cluster may have changed
        return keeps_routes

    def _safe_way(self, counts: Mapping[str, int], singletons: Collection[str]) -> str:
        layout = self.look.layout
        wanted = {**layout.targets, **wanted_counts(self.owner.extras())}
        members = len(layout.on_duty | {self.node})
        return safe_way(self.owner.routing, wanted, counts, members, singletons)

    def _protect_routes(self) -> None:
        if self.check_mode:
            self.remarks += self.owner.forecasts.of_drain(self.node)
            return
        try:
            self.owner.before_drain(Leeway(self.node), keep_room=True)
        except AetherError as error:
            if error.kind != "routes_at_risk" or "lost_routes" not in self.params["allow"]:
                raise _with_advice(error, unsafe_way(())) from None

    def _look_and_repair(self) -> None:
        self.owner.start_repair(self.session.observe().layout.on(self.node))

    def _lacks_room(self) -> bool:
        """Tell whether the drain needs a lower count, and may still start again with it."""
        if self.started_again or not self.params["make_room"]:
            return False
        plan = plan_drain(self.look, self.node, make_room=True, own_minimums=self._own_minimums())
        return bool(plan.scale)

    # --- undo

    def _undone(self, error: Exception, extras_before: Collection[str]) -> AetherError:
        """Undo the drain and its extra instances, and return the error with the outcome."""
        if not isinstance(error, AetherError):
            text = "The drain of %s ended with an error: %r." % (self.node, error)
            error = AetherError("unexpected", text)
        done = False
        try:
            outcome = self._undo(self.node, self.intent["restore"])
            done = self.dialect.CAN_ACTIVATE
            added = self.owner.extras().keys() - set(extras_before)
            outcome = " ".join([outcome, *self.owner.take_back(added)])
        except Exception as second:
            outcome = f"The drain could not be undone: {second} {UNDO_LATER}"
        error.message += " " + outcome
        error.data["undone"] = done
        return error

    def _undo(self, node: str, restore: Counts) -> str:
        """Put the node on duty, restore the numbers of instances, and forget the drain."""
        sentences = [CANNOT % self.dialect.NAME, RESTART_IT % node]
        is_paid = True
        if self.dialect.CAN_ACTIVATE:
            sentences = [self._put_on_duty(node)]
            payment = self.debts.due(node, restore, self._is_member(node))
            counts = {**self.look.layout.targets, **payment.counts}
            sentences += [f"{a} has {counts.get(a, 0)} wanted instances." for a in sorted(restore)]
            if restore and not self.check_mode:
                self._wait_for_starts(node, restore)
            self._raise_each(payment.counts)
            extras = self.owner.extras()
            if extras.keys() & restore.keys():  # they were added to the lowered counts
                self.owner.want({a: restore[a]["from"] for a in extras if a in restore})
            if failure := self._restore_blueprints(node, restore, payment.minimums):
                sentences.append(failure)
                is_paid = False
        if is_paid and not self.check_mode:
            self.debts.drop(node)
            self.intent = self.debts.of(self.node)
        return " ".join(sentences)

    def _restore_blueprints(
        self, node: str, artifacts: Collection[str], minimums: Mapping[str, int]
    ) -> str:
        """Restore their counts and minimums. Returns why that has failed, else nothing.

        Each playbook begins by ending interrupted drains, also the one that would fix the cause.
        So only the task that puts this very node on duty fails. The note stays for the next run.
        """
        if self.check_mode:
            return ""
        try:
            self.owner.restore_blueprints(artifacts, minimums)
        except AetherError as error:
            targets = self.look.layout.targets
            self.debts.note(node, {a: targets[a] for a in artifacts if a in targets})
            not_restored = NOT_RESTORED.format(f"the blueprint's numbers of {names(artifacts)}")
            error.message = f"{error.message} {not_restored}"
            if node == self.node:
                raise
            StepLog(self.session.folder).note_warning(error.message)
            self.session.warnings.append(error.message)
            return error.message
        return ""

    def _raise_each(self, counts: Mapping[str, int]) -> None:
        """Restore these counts.

        One at a time, as many starts at once leave stale entries. None holds back the others.
        """
        self.owner.outlast_repeated_writes(Move("add", artifact) for artifact in counts)
        failures = {}
        for artifact, count in counts.items():
            try:
                self._scale(artifact, count)
            except AetherError as error:
                failures[artifact] = error
        restored = [artifact for artifact in counts if artifact not in failures]
        if failures:
            reasons = dict.fromkeys(error.message for error in failures.values())
            achieved = [f"Restored: {', '.join(map(short, restored))}."] if restored else []
            missing = ", ".join(f"{short(artifact)} to {counts[artifact]}" for artifact in failures)
            first = next(iter(failures.values()))
            first.message = " ".join([*reasons, *achieved, NOT_RESTORED.format(missing)])
            raise first
        if restored and not self.check_mode and unsettled(self.look, restored):
            self.moves.until(
                lambda: unsettled(self.look, restored), PATIENCE - NEXT_SLICE_AFTER, SETTLING
            )

    def _wait_for_starts(self, node: str, restore: Counts) -> None:
        """Wait for instances that load, because the member's step may have raised a count."""
        seen = self.look.layout
        loading = [a for a in seen.on(node) if a in restore and seen.hosts[a][node].state in LOADS]
        if loading:
            self.moves.until(lambda: unsettled(self.look, loading), PATIENCE, SETTLING)

    def _put_on_duty(self, node: str) -> str:
        """Wait until every member in sync shows the node on duty, or that it has stopped."""
        if not self._is_member(node):
            return "%s is not a member any more." % node
        is_asked, is_wanted = False, self.params["state"] == "active" and node == self.node

        def lacks() -> Sequence[str]:
            nonlocal is_asked
            if not set(self.look.reliable_ids) - {node}:
                return [NO_VIEW]
            # Also if an interrupted run has sent a drain right before the first look.
            if self.moves.states(node) & OFF_DUTY and not is_asked:
                is_asked, self.expected[node] = True, ON_DUTY
                self.moves.activate(node)
            # A write while it starts would leave it out of sync (docs/product.md 2).
            view, states = self.look.view(node), self.moves.states(node)
            is_up = is_wanted or states != {None} or view and view.answers
            return ["not every member shows it on duty"] if is_up and states != {ON_DUTY} else []

        if self.check_mode:
            lacks()
            return "%s would be put back on duty." % node
        timeout = self.params["timeout"] if is_wanted else None
        waited = self.moves.until(lacks, timeout or PATIENCE, f"Waiting for {node} to go on duty.")
        if self.moves.states(node) == {None} and not is_wanted:
            return "%s is not a member now, and is on duty after its next start." % node
        if not waited.met:
            text = "%s cannot be put back on duty: after %.0f s, %s."
            text %= (node, waited.seconds, waited.last)
            is_down = self.look.leader and self.look.view(node) not in self.look.answering
            raise AetherError("not_active", f"{text} {START_IT}" if is_down else text)
        return "%s is back on duty." % node

    def _scale(self, artifact: str, count: int) -> None:
        self.expected[artifact] = f"{count} wanted"
        self.moves.scale(artifact, count, NEXT_SLICE_AFTER)
        if not self.check_mode and self.look.layout.targets.get(artifact) != count:
            raise AetherError("not_active", f"{artifact} does not get {count} instances.")

    def _is_member(self, node: str) -> bool:
        """Whether the inventory has the node, or there is no inventory."""
        return not self.session.members or node in self.session.members

    # --- how to undo it

    def _note(self, phase: str, scale: Counts) -> None:
        """Write to disk how to undo the drain, or remove that if nothing must be undone later.

        ``scale``: what changes next.
        """
        self.made_room.update(scale)
        hold = self.params["hold"]
        has_nothing_to_undo = not self.dialect.CAN_ACTIVATE or (
            hold and not self.intent.get("restore")
        )
        if phase == "drained" and has_nothing_to_undo and not self.check_mode:
            self.debts.drop(self.node)
            self.intent = {}
            return
        counts = {artifact: change["to"] for artifact, change in scale.items()}
        self.intent = self.debts.note(self.node, counts, hold=hold, phase=phase)

    # --- the result

    def picture(self) -> Data:
        """Describe the node's state, its slices and the wanted counts, for the diff."""
        seen, node = self.look.layout, self.node
        if not (node and self.look.reliable):
            return {}
        wanted = {artifact: "%d wanted" % n for artifact, n in seen.targets.items()}
        shown = {node: seen.states.get(node), "slices": seen.on(node), **wanted}
        return {**shown, **self.expected} if self.check_mode else shown

    def result(self, text: str) -> Data:
        after = self.picture()
        drain = {
            "node": self.node or None,
            "state": after.get(self.node),
            "left": what_is_left(self.look, self.node),
            "made_room": self.made_room,
            "restore": self.intent.get("restore", {}),
            "started_again": self.started_again,
        }
        warnings = {"warnings": self.session.warnings} if self.session.warnings else {}
        return common_result(
            self.session,
            self.look,
            self.moves.waited,
            **warnings,
            msg=" ".join([*self.interrupted, text]).strip() or "There is no interrupted drain.",
            changed=any(self.session.actions) and not self.may_be_repeated,
            drain=drain,
            abandoned=self.interrupted,
            intent=self.intent or None,
            diff={"before": self.before, "after": after},
        )
