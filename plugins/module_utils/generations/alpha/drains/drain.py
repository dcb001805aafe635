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

from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from http import HTTPStatus

from ....basics.causes import explain
from ....basics.errors import AetherError, Data, Options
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
from ....operations.applications.released import read_held_slices
from ....operations.members.drain import ARGUMENT_SPEC
from ....operations.session import Session, common_result
from ....operations.via_leader import WriteFailed, ask, key_refusals, refused
from ..instances.autoscaling import own_minimum
from ..instances.drain_progress import Strict, follow_drain
from ..instances.intents import Intents, intents_of
from ..instances.missing_instances import align_blueprints
from ..instances.moves import OFF_DUTY, PATIENCE, Moves
from ..instances.route_guard import RouteGuard
from ..instances.route_plan import Move
from .room import MAY_FAIL, make_room

LOADS = ("LOAD", "LOADING")

RESTART_FIRST = "Run the playbook rolling_restart, which announces the routes, and drain again."
NOT_RESTORED = "Not restored: {}. When status shows a healthy cluster, run the playbook site."
CANNOT = (
    "The API '%s' can neither scale slices nor put a node back on duty. Restart %s, and it is on"
    " duty again."
)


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
        raise AetherError("cannot", CANNOT % (dialect.NAME, name))
    intents = intents_of(session, params["intent_path"], params["intents"])
    with intents.locked(name) if name and not session.check_mode else nullcontext():
        drain = Drain(name, params, session, intents)
        try:
            drain.finish_interrupted()
            if not name:
                return drain.result("")
            outcome = drain.activate() if state == "active" else drain.drain()
            return drain.result(" ".join([outcome, *drain.remarks, *drain.guard.finish()]))
        except AetherError as error:
            error.data = {"node": name, "result": drain.result(""), **error.data}
            raise


def settle(session: Session) -> None:
    """End the drains that hold no member on purpose, and restore their counts."""
    run(with_defaults(ARGUMENT_SPEC, state="settled"), session)


def _with_advice(error: AetherError) -> AetherError:
    if error.kind == "routes_at_risk":
        if error.data.get("restart"):
            error.message += f" {RESTART_FIRST}"
        error.message += " To drain all the same, set allow: [lost_routes]."
    return error


class Drain:
    """One run.

    ``intent``: how to undo the drain of ``node``, as on disk; empty if nothing is left to undo.
    ``interrupted``: what was done about interrupted drains, as sentences.
    ``started_again``: whether the drain was started again after it was cancelled, or was stuck.
    """

    def __init__(self, node: str, params: Options, session: Session, intents: Intents):
        self.node, self.params, self.session, self.intents = node, params, session, intents
        self.check_mode, self.dialect = session.check_mode, session.dialect
        self.moves = Moves(session, node)
        self.guard = RouteGuard(session, self.moves, intents)
        self.waited = self.moves.waited
        session.look()
        self.intent: Data = intents.get(node) or {}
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
            try:
                self._follow_plan()
            except Exception as error:
                if self.intent.get("phase") != "draining" or self.check_mode:
                    raise
                raise self._undone(error) from None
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
        moving = unsettled(self.look, restore)
        if moving and not self.check_mode:
            raise AetherError("not_settled", " ".join([text, *moving]))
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
            text = "The drain of %s was interrupted (since %s)." % (node, intent["since"])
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
            policy = Strict(self.moves, is_new, self._lacks_room)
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
        minimums = self.look.layout.minimums
        lowers_minimum = any(minimums.get(a, 0) > counts["to"] for a, counts in plan.scale.items())
        role = "ADMIN" if lowers_minimum else "OPERATOR"
        refusals = [*plan.refusals, *key_refusals(role, self.session)]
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
        may_lose_routes = "lost_routes" in self.params["allow"] or bool(self.guard.extras())
        try:
            keeps_routes = make_room(self.guard, counts, prepare, may_lose_routes)
        except AetherError as error:
            raise _with_advice(error) from None
        if not keeps_routes:
            self.remarks.append(MAY_FAIL)
        if self.check_mode:
            self.expected.update({a: f"{count} wanted" for a, count in counts.items()})
            self.remarks += self.guard.forecast(counts)
            return keeps_routes
        self.moves.until(lambda: unsettled(self.look, counts), PATIENCE, SETTLING)
        self._plan()  # meanwhile, the cluster may have changed
        return keeps_routes

    def _protect_routes(self) -> None:
        if self.check_mode:
            self.remarks += self.guard.forecast_drain(self.node)
            return
        try:
            self.guard.before_drain(self.node, keep_room=True)
        except AetherError as error:
            if error.kind != "routes_at_risk" or "lost_routes" not in self.params["allow"]:
                raise _with_advice(error) from None

    def _look_and_repair(self) -> None:
        self.guard.start_repair(self.session.observe().layout.on(self.node))

    def _lacks_room(self) -> bool:
        """Tell whether the drain needs a lower count, and may still start again with it."""
        if self.started_again or not self.params["make_room"]:
            return False
        plan = plan_drain(self.look, self.node, make_room=True, own_minimums=self._own_minimums())
        return bool(plan.scale)

    # --- undo

    def _undone(self, error: Exception) -> AetherError:
        """Undo the drain, and return the error with the outcome."""
        if not isinstance(error, AetherError):
            text = "The drain of %s ended with an error: %r." % (self.node, error)
            error = AetherError("unexpected", text)
        done = False
        try:
            outcome = self._undo(self.node, self.intent["restore"])
            done = self.dialect.CAN_ACTIVATE
        except Exception as second:
            text = "The drain could not be undone: %s The next run of aether_drain undoes it."
            outcome = text % second
        error.message += " " + outcome
        error.data["undone"] = done
        return error

    def _undo(self, node: str, restore: Counts) -> str:
        """Put the node on duty, restore the numbers of instances, and forget the drain."""
        if self.dialect.CAN_ACTIVATE:
            text, wanted = self._put_on_duty(node), {}
            for artifact, counts in sorted(restore.items()):
                seen, before = self.look.layout, counts["from"]
                now = seen.targets.get(artifact, 0)
                if not self._is_member(node):  # nobody can run its instance
                    before = min(before, len(seen.on_duty))
                held = self._held_counts(artifact, without=node)
                if held:
                    before = min(before, len(seen.on_duty | {node}))
                lowest = min(lowered["to"] for lowered in (counts, *held))
                if lowest <= now < before:  # else something has set another count since
                    wanted[artifact] = now = before
                text += " %s has %d wanted instances." % (artifact, now)
            if restore and not self.check_mode:
                self._wait_for_starts(node, restore)
            self._raise_each(wanted)
            extras = self.guard.extras()
            if extras.keys() & restore.keys():  # they were added to the lowered counts
                self.guard.want({a: restore[a]["from"] for a in extras if a in restore})
            minimums = {
                a: counts["minimum"] for a, counts in restore.items() if "minimum" in counts
            }
            if minimums and not self.check_mode:
                align_blueprints(self.session, minimums)
        else:
            text = CANNOT % (self.dialect.NAME, node)
        if not self.check_mode:
            self.intents.drop(node)
            self.intent = self.intents.get(self.node) or {}
        return text

    def _raise_each(self, counts: Mapping[str, int]) -> None:
        """Restore these counts.

        One at a time, as many starts at once leave stale entries. None holds back the others.
        """
        self.guard.outlast_repeated_writes(Move("add", artifact) for artifact in counts)
        failures = {}
        for artifact, count in counts.items():
            try:
                self._scale(artifact, count, NEXT_SLICE_AFTER)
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

    def _held_counts(self, artifact: str, without: str) -> list[Mapping[str, int]]:
        """List how other members, which stay drained on purpose, have lowered a slice."""
        notes = [note for note in self.intents.all() if note["hold"] and note["node"] != without]
        return [note["restore"][artifact] for note in notes if artifact in note["restore"]]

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
            raise AetherError("not_active", text % (node, waited.seconds, waited.last))
        return "%s is back on duty." % node

    def _scale(self, artifact: str, count: int, timeout: float = PATIENCE) -> None:
        self.expected[artifact] = f"{count} wanted"
        self.moves.scale(artifact, count, timeout)
        if not self.check_mode and self.look.layout.targets.get(artifact) != count:
            raise AetherError("not_active", f"{artifact} does not get {count} instances.")

    def _is_member(self, node: str) -> bool:
        """Whether the inventory has the node, or there is no inventory."""
        return not self.session.members or node in self.session.members

    # --- how to undo it

    def _note(self, phase: str, scale: Counts) -> None:
        """Write to disk how to undo the drain, or remove that if nothing must be undone later.

        ``scale``: what changes next. After several changes of a slice, the first number counts.
        """
        self.made_room.update(scale)
        hold = self.params["hold"]
        intent = self.intent or self.intents.make(self.node, {}, hold)
        restore = dict(intent["restore"])
        without_extras = wanted_counts(self.guard.extras()) if scale else {}
        for artifact, counts in scale.items():
            now = without_extras.get(artifact, counts["from"])
            # Drained members may return in any order, and the last one restores the whole count.
            held = self._held_counts(artifact, without=self.node)
            wanted = next((lowered for lowered in held if lowered["to"] == now), {"from": now})
            restore[artifact] = {**restore.get(artifact, wanted), "to": counts["to"]}
            if self.look.layout.minimums.get(artifact, 0) > counts["to"]:
                restore[artifact].setdefault("minimum", self._wanted_minimum(artifact))
        self.intent = {**intent, "phase": phase, "hold": hold, "restore": restore}
        if self.check_mode:
            return
        if phase == "drained" and (hold and not restore or not self.dialect.CAN_ACTIVATE):
            self.intents.drop(self.node)
            self.intent = {}
        elif not self.intents.store(self.intent):
            text = "The note of this drain is not on the hosts. It is lost unless %s is kept."
            self.session.say(text % self.intents.directory)

    def _wanted_minimum(self, artifact: str) -> int:
        """Find the minimum to restore: the inventory's or the blueprint's, not the autoscaler's."""
        shown = self.look.layout.minimums[artifact]
        if artifact in read_held_slices(self.session):
            return shown
        return own_minimum(self.session, artifact) or shown - 1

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
        return common_result(
            self.session,
            self.look,
            self.waited,
            msg=" ".join([*self.interrupted, text]).strip() or "There is no interrupted drain.",
            changed=any(self.session.actions) and not self.may_be_repeated,
            drain=drain,
            abandoned=self.interrupted,
            intent=self.intent or None,
            diff={"before": self.before, "after": after},
        )
