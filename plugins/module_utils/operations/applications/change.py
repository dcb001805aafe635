# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One change of slices, from its plan to its end or its rollback.

The product answers "applied" before the change is made, and sometimes never makes it. A change that
ends with an error may have been made (docs/product.md 6). So only the members' views count. A
change that the cluster has rejected, or that costs a running slice, is undone.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import partial, reduce

from ...api.client import Answer, Write
from ...basics.errors import AetherError, Data
from ...basics.findings import Finding
from ...basics.names import base
from ...basics.waiting import SOON, Lasting, Polled, Waited
from ...cluster.blueprints import (
    Blueprint,
    Document,
    with_counts,
)
from ...cluster.failures import removed_by_product
from ...cluster.look import Layout, Look
from ...cluster.refusals import unsafe_to_write
from ...cluster.slice_plan import (
    ALLOWABLE,
    SlicePlan,
    as_shown,
    lacking,
    minimums,
    plan_apply,
    plan_delete,
    plan_scale,
    progress,
    too_few,
)
from ..session import Session, common_result
from ..via_leader import (
    ask,
    key_refusals,
    nobody_answers,
    write_through,
)
from .follow import NOT_TAKEN_AFTER, Missing, TryAgain, Watch, wait_until_removed, with_retries
from .guarded_plan import GuardedPlan
from .jars import Jars, unlisted_members
from .messages import continued, listed, outcome, refused, still_unloading
from .races import keep_from_removal
from .released import (
    Record,
    former_blueprint,
    keep_file,
    kept_file,
    read_documents,
)
from .request import Request
from .runbook_program import scale_with_program

LAGGING = 5.0  # seconds that a member may need to show a change, before it counts as out of sync
RESTORED_WITHIN = 45.0  # seconds; the product looks every 30 s for instances that are missing
RESTORE_TRIES = 3
LEFT_SO = ("overruled", "no_cli")  # kinds of errors after which nothing is undone
DONE = {
    "scale": "scaled",
    "apply": "applied",
    "replace": "deleted and applied again",
    "delete": "deleted",
}


def validate(session: Session, blueprint: Blueprint) -> tuple[list[Finding], list[str]]:
    """(refusals, warnings) of a member about the blueprint."""
    errors, warnings = ask(session, session.dialect.validate, blueprint.text)
    text = "The cluster refuses the blueprint: %s"
    return [Finding("invalid", text % error) for error in errors], warnings


def follow_up(session: Session, request: Request) -> Change:
    """Make a change that is part of another one. Raises AetherError."""
    change = Change(replace(request, is_follow_up=True), session, [])
    change.make()
    return change


def restore(session: Session, steps: Iterable[Request]) -> None:
    """Undo a change with others. Raises AetherError.

    The product may be late to remove the other version of a blueprint, and takes this one along.
    """

    def attempt(step: Request, tries: int) -> None:
        try:
            follow_up(session, replace(step, timeout=RESTORED_WITHIN, is_undo=True))
        except AetherError as error:
            if tries < RESTORE_TRIES and error.kind in ("overruled", "rejected"):
                raise TryAgain("the cluster has not kept it") from error
            raise

    for step in steps:
        with_retries(session, partial(attempt, step))


@dataclass
class Change:
    """One change of slices, from the plan to its end.

    ``documents``: the blueprints in the cluster. ``baseline``: members in sync at the begin.
    ``said``: output of the runbook's program. ``rolled_back``: whether the change was undone; None
    if that was not tried. ``has_calls``: whether slices that it starts call others.
    ``objections``: of the cluster, which may end when the members have the JARs.
    ``missing``: instances that have not come, where the minimum is enough. ``applied``: the
    blueprint as it was sent, which may have extra instances.
    """

    request: Request
    session: Session
    remarks: list[str]

    def __post_init__(self) -> None:
        self.blueprint = self.request.blueprint
        self.applied: Blueprint | None = None
        self.id: str = self.blueprint.id if self.blueprint else self.request.delete_id
        self.baseline = set(self.session.look().reliable_ids)
        self.documents: list[Document] = []
        self.plan, self.waited, self.said = SlicePlan(), Waited(), ""
        self.rolled_back: bool | None = None
        self.has_calls = False
        self.objections: list[Finding] = []
        self.before: Data = {}
        self.missing: dict[str, int] = {}
        self.enough_for = 0.0  # seconds for which each slice had its minimum, at the end
        self.guard = self.session.generation.members.route_guard(self.session)

    @property
    def look(self) -> Look:
        return self.session.last

    @property
    def own(self) -> Document | None:
        """The blueprint as the cluster has it."""
        return next((d for d in self.documents if d.id == self.id), None)

    @property
    def seen(self) -> Layout:
        """The slices at the last look. Raises AetherError if no member in sync answers."""
        if not self.look.reliable:
            raise nobody_answers(self.look)
        return self.look.layout

    def make(self) -> Data:
        self.documents = read_documents(self.session)
        refusals, plan = self.prepare(), self.plan
        if refusals:
            raise refused(refusals)
        if plan.applies and self.blueprint:
            self.copy_jars({s.artifact for s in self.blueprint.slices})
            self.validate_again()
        with self.guarding_routes():
            self.carry_out()
        self.remarks += still_unloading(self.session.entries.lingering)
        text = "Nothing differs: %s." % (progress(self.look, plan) or "%s is not there" % self.id)
        if plan.changes:
            verb = "would be" if self.session.check_mode else "is"
            name = self.request.artifact or self.request.delete_id or self.id
            text = outcome(" ".join([name, verb, DONE[plan.step]]), plan, name.partition(":")[0])
        elif self.request.artifact and self.session.actions:  # it has removed extra instances
            text = f"{self.request.artifact} is scaled to {self.request.instances}."
        return self.result(text, predicted=self.session.check_mode)

    def carry_out(self) -> None:
        """Make the change that is planned. In check mode, only list its writes."""
        plan = self.plan
        if self.session.check_mode:
            self.send()
        elif plan.changes or lacking(self.look, plan):
            steps = self.way_back()
            if plan.applies:
                wait_until_removed(self.session, minimums(plan))
            if self.own and plan.step in ("delete", "replace"):
                self.session.generation.members.before_deletion(self.session, self.own)
            self.guarded.prepare()
            if plan.step == "scale" and self.request.artifact in self.guarded.interim:
                return  # the guard unloads; an instance that is missing meanwhile is no obstacle
            identity = self.id if plan.applies else ""
            can_go_back = any(plan.before.values()) and not self.request.is_undo
            watch = Watch(self.session, plan, identity, self.request.accepts_minimum, can_go_back)
            try:
                self.send()
                with_retries(self.session, partial(self.attempt, watch))
                self.enough_for = watch.enough_for
            except AetherError as error:
                if not plan.changes or error.kind in LEFT_SO:
                    raise
                raise self.undone(error, steps, "downtime" in self.request.allowed) from error
            self.guard.repair()
        left = ", ".join(artifact for artifact in plan.left if artifact in self.seen.hosts)
        if left:
            text = "%s still runs, without a blueprint. To remove it, delete %s and apply it again."
            raise AetherError("cannot", text % (left, self.id))

    @contextmanager
    def guarding_routes(self) -> Iterator[None]:
        """End the change of the block with every route reachable. Raises AetherError."""
        if self.session.check_mode:
            self.remarks += self.guard.forecast(self.guarded.requested)
        if self.session.check_mode or self.request.is_follow_up:
            yield
            return
        if not self.plan.changes:
            self.guarded.note_counts()  # an extra instance may be a wanted one from now on
        try:
            yield
            if self.guarded.unload_surplus() and not self.request.accepts_minimum:
                self.wait_for(self.plan)
        except AetherError as error:
            try:
                self.guard.finish()
            except AetherError as second:
                error.message = continued(error.message, second.message)
            raise
        self.remarks += self.guard.finish()
        self.guarded.expect_requested()
        if self.applied not in (None, self.blueprint):  # it had interim counts
            final = replace(self.request, blueprint=self.blueprint, stable_for=0.0)
            self.missing = follow_up(self.session, final).missing

    # --- before

    def planned(self) -> SlicePlan:
        request, seen = self.request, self.seen
        allowed = set(request.allowed)
        if request.artifact:
            return plan_scale(seen, request.artifact, request.instances, allowed)
        if self.blueprint is None:
            return self.planned_deletion()
        if request.is_undo and "downtime" not in allowed:
            allowed.add("stay")
        documents = [d for d in self.documents if not self.takes_over(d)]
        return plan_apply(seen, documents, self.blueprint, allowed)

    def takes_over(self, other: Document) -> bool:
        """A former version shows again when the product has removed its successor."""
        is_version = other.id != self.id and base(other.id) == base(self.id)
        runs = set(other.slices).intersection(self.seen.targets)
        return self.session.dialect.TAKES_OVER and is_version and not runs

    def prepare(self) -> list[Finding]:
        """Make the plan. Returns all reasons against it, none without a difference."""
        session, new = self.session, self.blueprint
        plan = self.plan = self.planned()
        self.guarded = GuardedPlan(self.guard, plan, self.request)
        # A blueprint whose slices stay the same may differ in the rest of its file.
        if new and self.own and plan.wanted and not plan.changes:
            kept = kept_file(session, self.own) or Blueprint("", ())
            if kept.text != new.text and (kept.more or new.more):
                plan.step, plan.changes = "apply", ["%s: other settings than slices" % self.id]
        self.before = self.picture()
        self.remarks += plan.remarks
        found = [*plan.refusals]
        if plan.changes:
            found += unsafe_to_write(self.look, "starting" in self.request.allowed)
            # docs/product.md 7: scaling takes another role than whole blueprints.
            found += key_refusals("OPERATOR" if plan.step == "scale" else "ADMIN", session)
        if plan.applies and new:
            errors, warnings = validate(session, new)
            self.remarks += warnings
            if errors and self.below_floor():
                found += self.below_floor()
            elif session.dialect.VALIDATES_JARS:
                self.objections = errors
            else:
                found += errors
        elif plan.changes:  # the cluster itself refuses to scale so far
            self.remarks += [finding.sentence for finding in self.below_floor()]
        return found

    def validate_again(self) -> None:
        """When the JARs are copied. Raises AetherError (``refused``); check mode only warns."""
        if self.session.check_mode:
            text = "Warning: %s (this check has copied no JARs)"
            self.remarks += [text % finding.sentence for finding in self.objections]
        elif self.objections and self.blueprint:
            errors, _warnings = validate(self.session, self.blueprint)
            if errors:
                raise refused(errors)

    def below_floor(self) -> list[Finding]:
        """Numbers of instances that this release of Aether does not take, by its sources."""
        floor, request = self.session.dialect.FLOOR, self.request
        found = floor.findings(request.artifact, request.instances) if request.artifact else []
        for entry in self.blueprint.slices if self.blueprint else ():
            found += floor.findings(entry.artifact, entry.instances, entry.minimum)
        return [Finding("few_instances", sentence) for sentence in found]

    def planned_deletion(self) -> SlicePlan:
        """The id may have no version. A blueprint that the product has removed is deleted as well.

        Without that, a keeper would take it for wanted, and apply it again.
        """
        events = self.session.events()
        removed = removed_by_product(events, [d.id for d in self.documents])
        self.documents += [Document(identity, {}) for identity in removed]
        found = [d.id for d in self.documents if self.id in (d.id, base(d.id))]
        self.id = next(iter(found), self.id)
        return plan_delete(self.seen, self.documents, self.id)

    def copy_jars(self, artifacts: set[str]) -> None:
        """Copy what new slices need to hosts that lack it. Refuse what is nowhere."""
        new = artifacts.difference(self.seen.targets)
        # A rollback or a repair puts back what has run.
        if new and not self.request.is_follow_up and unlisted_members(self.session):
            raise refused(unlisted_members(self.session))
        jars = Jars(self.session, self.look)
        nowhere = jars.complete(jars.needed(new))
        self.has_calls = jars.call_others(new)
        if jars.missing(nowhere):
            raise refused(jars.missing(nowhere))
        if nowhere and self.session.check_mode:
            text = "The JAR of %s is neither on the hosts nor in the cluster's repository."
            self.remarks.append(text % ", ".join(nowhere) + " The nodes may find it elsewhere.")

    # --- the change

    def write(self, request: Write, why: str) -> Answer:
        before = self.own

        def took_effect() -> bool:
            """The blueprint has come or gone, or planning again finds nothing to change."""
            if not self.session.observe().reliable:
                return False
            self.documents = read_documents(self.session)
            return bool(self.own) != bool(before) or not self.planned().changes

        return write_through(self.session, request, why, took_effect)

    def send(self) -> None:
        """Send the writes of the plan. In check mode they are only listed."""
        plan, session = self.plan, self.session
        if plan.step == "scale":
            self.scale(self.request.artifact, self.request.instances)
        if plan.step in ("delete", "replace"):  # only a deleted blueprint loses slices
            self.delete("; ".join(plan.changes))
        if plan.step == "replace" and not session.check_mode:
            self.wait_for(SlicePlan(wanted=dict.fromkeys(plan.before, 0)))
            plan.before = {}
        if plan.applies and self.blueprint:
            self.apply(self.blueprint)
        if plan.step == "delete":
            self.write_notes(None)

    def write_notes(self, blueprint: Blueprint | None) -> None:
        """Keep the file of the applied blueprint for saved states. None: it was deleted."""
        is_kept = blueprint and (blueprint.more or self.request.keep_file)
        others = [base(d.id) for d in self.documents if d.id != self.id]
        try:
            keep_file(self.session, self.id, blueprint.text if blueprint and is_kept else "")
            if blueprint is None and base(self.id) not in others:
                Record(self.session, self.id).write({})
        except AetherError as error:  # the change itself is made
            self.remarks.append(f"The notes for saved states are old: {error}")

    def scale(self, artifact: str, instances: int) -> None:
        session, why = self.session, "scale %s to %d instances" % (artifact, instances)
        if session.dialect.COMMANDS:
            self.said = scale_with_program(session, self.request.cli, artifact, instances)
        elif artifact not in self.guarded.interim:
            self.write(session.dialect.scale(artifact, instances), why)

    def apply(self, blueprint: Blueprint) -> None:
        dialect = self.session.dialect
        blueprint = self.applied = with_counts(blueprint, self.guarded.interim)
        # Applied only once, a running blueprint is removed when an instance fails later.
        is_running = any(self.plan.before.get(entry.artifact) for entry in blueprint.slices)
        try:
            answer = self.write(dialect.apply(blueprint.text), "; ".join(self.plan.changes))
        except AetherError as error:
            if "Artifact not found" in error.message:
                error.message += (
                    " Deploy the slice with the play deploy, or copy its JAR with aether_artifact."
                    " If it was uploaded with the product's command line or mvn deploy, set"
                    " aether_repositories: [builtin, local], and run rolling_restart."
                )
            raise
        for sentence in dialect.not_bound(answer):
            self.session.say(sentence)
            self.remarks.append(sentence)
        if self.has_calls or is_running:
            keep_from_removal(self.session, blueprint.text)
        self.write_notes(blueprint)

    def delete(self, why: str) -> None:
        session, dialect = self.session, self.session.dialect
        former = ask(session, dialect.former_ids, self.id) if dialect.TAKES_OVER else []
        for identity in former:  # first, because it would show again without its successor
            write_through(session, dialect.delete(identity), "a previous version", lambda: False)
        self.write(dialect.delete(self.id), why)
        self.documents = [d for d in self.documents if d.id != self.id]

    def attempt(self, watch: Watch, tries: int) -> None:
        """Wait until the slices are active. The first try is sent already."""
        if tries > 1 and self.blueprint:
            self.documents = read_documents(self.session)
            watch.begin_try()
            self.apply(self.blueprint)
        try:
            self.wait_for(self.plan, watch)
        except Missing:
            # Only a blueprint that is deleted takes old entries along (docs/product.md 5).
            self.delete("removes instances that do not run")
            watch.may_start_anew = False
            text = "%s has instances that do not run" % self.id
            raise TryAgain(text, minimums(self.plan)) from None
        except AetherError as error:
            # The product may be late to remove the former try, and takes this one along.
            is_removed = error.kind == "overruled" and not error.data["shown"]
            if (is_removed or error.kind == "rejected") and tries > 1 and watch.may_try_again:
                raise TryAgain("the cluster has not kept it", minimums(self.plan)) from error
            raise

    def wait_for(self, plan: SlicePlan, watch: Watch | None = None) -> None:
        """Wait until the members show ``plan``. Raises AetherError (``not_settled``) at the end.

        ``watch`` may end it earlier.
        """
        lacks, late, lagging = list[str](), "", Lasting()
        # An old entry takes the place of an instance. That is no harm to a slice that must go.
        needed = set(plan.wanted).difference(self.plan.gone)
        self.session.entries.unwanted = self.plan.gone
        timeout, stable_for = self.request.timeout, self.request.stable_for
        stable_for = max(0.0, stable_for - watch.enough_for) if watch else stable_for

        def poll() -> Polled:
            nonlocal late
            self.session.observe()
            self.guarded.start_repair()
            look = self.look
            if watch:
                watch.check(look)
            missing = [entry for entry in self.session.entries.missing if entry[0] in needed]
            lacks[:] = lacking(look, plan)
            lacks.extend("%s does not run %s" % (node, artifact) for artifact, node in missing)
            ready = {view.id for view in look.answering if view.ready}
            late = ", ".join(sorted(self.baseline & ready - set(look.reliable_ids)))
            if not lagging.has_lasted(late, LAGGING) and late:
                lacks.append("%s has not caught up" % late)
            is_enough = bool(watch and watch.gives_up_the_rest(look, stable_for))
            return is_enough or not lacks, progress(look, plan) or "".join(lacks[:1])

        self.waited = first = self.session.wait(poll, timeout, stable_for, longest_pause=SOON)
        if not first.met and watch and watch.untaken and plan.applies:
            # A rejected blueprint must be removed, because the next leader would start it. The
            # cluster may also be slow.
            self.waited = self.session.wait(poll, NOT_TAKEN_AFTER, stable_for, longest_pause=SOON)
            self.waited.seconds += first.seconds
        if self.waited.met or watch and watch.is_enough(self.look):
            self.missing = too_few(self.look, plan) if lacks else {}
            if late:
                text = "%s is out of sync now, and does not show this change. Restart it."
                self.remarks.append(text % late)
            return
        text = listed("Not done after %.0f s" % self.waited.seconds, lacks)
        if not any(plan.wanted.values()):
            text += (
                " The autoscaler may have changed the slice, and then it stays. Apply the blueprint"
                " again, and delete it again."
            )
        text += self.said and " The program said: %s." % self.said.rstrip(".")
        raise AetherError("not_settled", text, left=lacks, last=self.waited.last)

    # --- undoing

    def undone(
        self, error: AetherError, steps: Sequence[Request], allow_downtime: bool = True
    ) -> AetherError:
        """Undo the change if it was rejected, costs running slices, or the user wants that.

        ``steps``: the changes that do it. Returns the error, with the outcome.
        """
        kind, plan, request = error.kind, self.plan, self.request
        costs = plan.applies and kind == "failed" and any(plan.before.values())
        costs = costs or plan.step == "replace" or kind == "rejected"
        if not steps or request.is_undo or not (costs or request.rollback_on_failure):
            return error
        self.session.say("the change has failed: roll back")
        text, self.rolled_back = "Restored the previous state.", True
        allowed = frozenset(ALLOWABLE).difference([] if allow_downtime else ["downtime"])
        steps = [
            replace(step, allowed=allowed, cli=request.cli, accepts_minimum=request.accepts_minimum)
            for step in steps
        ]
        try:
            restore(self.session, steps)
        except AetherError as second:
            text, self.rolled_back = "It could not be undone: %s" % second.message, False
        self.session.observe()
        data = {**error.data, "rolled_back": self.rolled_back}
        return AetherError(kind, continued(error.message, text), **data)

    def way_back(self) -> list[Request]:
        """The changes that restore what is there now."""
        if self.plan.step == "scale":
            ran = self.plan.before.items()
            return [Request(artifact=artifact, instances=count) for artifact, count in ran if count]
        former = former_blueprint(self.session, self.own)
        return former.steps or [Request(delete_id=self.id)]

    # --- the result

    def result(self, text: str, predicted: bool = False) -> Data:
        """``predicted``: in check mode."""
        text = reduce(continued, self.remarks, text).strip()
        common = common_result(self.session, self.look, self.waited, msg=text, remarks=self.remarks)
        if not self.look.reliable:
            return common
        hosts, plan, after = self.seen.hosts, self.plan, self.picture(predicted)
        since = max(0.0, round(self.waited.seconds - self.request.stable_for, 2))
        only_grows = self.request.instances > plan.before.get(self.request.artifact, 0)
        state = "present" if after["slices"] else "absent"
        return dict(
            common,
            blueprint={**after, "changes": plan.changes, "state": state},
            instances={
                artifact: {node: i.state for node, i in hosts.get(artifact, {}).items()}
                for artifact in sorted(plan.wanted)
            },
            true_after=since if plan.changes and self.waited.met else None,
            rolled_back=self.rolled_back,
            restart="" if only_grows else self.guard.member_to_restart(),
            diff={"before": self.before, "after": after},
        )

    def picture(self, predicted: bool = False) -> Data:
        """The slices with their wanted numbers and minimums, for the result and the diff.

        ``predicted``: as they would be after the change.
        """
        slices = []
        for name in sorted(self.plan.wanted):
            now = as_shown(self.seen, name)
            shown = self.plan.slices[name] if predicted else now
            least = shown.minimum or now.minimum
            more = {"minAvailable": least} if least else {}
            if shown.instances:
                slices.append({"artifact": name, "instances": shown.instances, **more})
        return {"id": self.id, "slices": slices} if self.id and slices else {"slices": slices}
