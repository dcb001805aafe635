# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_blueprint: scales a slice, or applies or deletes a blueprint.

The product answers "applied" before the change is made, and sometimes never makes it. A change that
ends with an error may have been made (docs/product.md 6). So only the members' views count. A
change that the cluster has rejected, or that costs a running slice, is undone.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial, reduce
from typing import Any

from ...api.client import Answer, Write
from ...basics.errors import AetherError, Data, Options
from ...basics.findings import Finding
from ...basics.names import as_node_writes, base
from ...basics.options import options, required, with_defaults
from ...basics.text_files import read_text
from ...basics.waiting import SOON, Lasting, Polled, Waited
from ...cluster.blueprints import (
    Blueprint,
    Document,
    coordinate_findings,
    count_findings,
    from_data,
    read_for,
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
    bad_input,
    failing_with,
    key_refusals,
    nobody_answers,
    write_through,
)
from .follow import NOT_TAKEN_AFTER, Missing, TryAgain, Watch, wait_until_removed, with_retries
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
from .runbook_program import scale_with_program

SLICE_SPEC = {
    **required(artifact="str"),
    **options(instances=1),
    "min_available": {"type": "int", "aliases": ["minAvailable"]},
}
FILE_OPTIONS = ("src",)  # a relative path may lie beside the play
ARGUMENT_SPEC = {
    "slices": {"type": "list", "elements": "dict", "options": SLICE_SPEC},
    **options("path", src=str),
    **options(artifact=str, instances=int, id=str, content=str, state=("present", "absent")),
    **options(validate_only=False, rollback_on_failure=False, prune=False, allow_downtime=False),
    **options(allow_swap=False, allow_unplaceable=False, allow_starting=False),
    **options(timeout=60.0, stable_for=1.0, cli="aether-cli"),
}
OPTION_RULES = {
    "mutually_exclusive": [("artifact", "id", "src", "content")],
    "required_together": [("artifact", "instances")],
    "required_by": {"slices": "id"},
    "required_if": [
        ("state", "present", ("artifact", "slices", "src", "content"), True),
        ("state", "absent", ("id", "src", "content"), True),
    ],
}
USAGE = (
    "Give 'artifact' and 'instances' to scale one slice; a blueprint as 'src', 'content',"
    " or 'id' and 'slices'; or the 'id' of a blueprint with state: absent."
)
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


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``refused``, ``rejected``, ``failed``, ``not_settled``,
    ``overruled``, ``write_failed``, ``no_member_answers``, ``cannot``.
    """
    params = {**params, **{n: as_node_writes(params[n]) for n in ("artifact", "id") if params[n]}}
    blueprint, remarks = read_options(params, session)
    lack = "does not accept whole blueprints. Scale each slice with 'artifact'."
    session.require(params["artifact"] or session.dialect.CAN_APPLY, lack)
    if params["validate_only"]:
        look = session.observe()
        errors, warnings = validate(session, blueprint) if blueprint else ([], [])
        if errors:
            raise bad_input([finding.sentence for finding in errors])
        remarks += warnings
        text = " ".join(["The options are valid.", *remarks])
        return common_result(session, look, msg=text, remarks=remarks)
    change = Change(params, session, blueprint, remarks)
    with failing_with(lambda: change.result("")):
        return change.make()


def read_options(params: Options, session: Session) -> tuple[Blueprint | None, list[str]]:
    """(the blueprint, remarks). Raises AetherError (``bad_input``) with all that is wrong."""
    names = ("artifact", "instances", "id", "slices", "src", "content")
    given = {name for name in names if params[name] is not None}
    blueprint, remarks = None, list[str]()
    if "artifact" in given:
        found = coordinate_findings(params["artifact"], "artifact")
        found += count_findings(params["instances"], "instances")
    elif "slices" in given:
        entries = [{**e, "minAvailable": e.get("min_available")} for e in params["slices"]]
        blueprint, found = from_data(params["id"], entries)
    elif "id" in given:  # of any version, if it has none
        version = ":1.0.0" if params["id"].count(":") == 1 else ""
        found = coordinate_findings(params["id"] + version, "id")
    else:
        text = read_text(params["src"]) if "src" in given else params["content"]
        blueprint, found, remarks = read_for(text, lambda: session.dialect.FLOOR)
    if found:
        raise bad_input(found)
    return blueprint, remarks


def validate(session: Session, blueprint: Blueprint) -> tuple[list[Finding], list[str]]:
    """(refusals, warnings) of a member about the blueprint."""
    errors, warnings = ask(session, session.dialect.validate, blueprint.text)
    text = "The cluster refuses the blueprint: %s"
    return [Finding("invalid", text % error) for error in errors], warnings


def once_more(session: Session, **options: Any) -> Data:
    """Another change, with all that a user could allow."""
    allowed = dict.fromkeys([*ALLOWABLE.values(), "is_follow_up"], True)
    return run(with_defaults(ARGUMENT_SPEC, **allowed | options, stable_for=0.0), session)


def restore(session: Session, steps: Iterable[Mapping[str, Any]], **options: Any) -> None:
    """Undo a change with others. Raises AetherError.

    The product may be late to remove the other version of a blueprint, and takes this one along.
    """

    def attempt(step: Mapping[str, Any], tries: int) -> None:
        try:
            once_more(session, timeout=RESTORED_WITHIN, is_undo=True, **options, **step)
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

    Three parameters are no options: ``keep_file`` stores the file also of a blueprint that has
    nothing but slices, so that a saved state knows that nothing is missing. With ``is_undo``, the
    change is not undone itself. With ``accepts_minimum``, it is done when each slice has its
    minimum, and the other instances do not come. These are ``missing`` then.
    """

    params: Options
    session: Session
    blueprint: Blueprint | None
    remarks: list[str]

    def __post_init__(self) -> None:
        self.id: str = self.blueprint.id if self.blueprint else self.params["id"] or ""
        self.baseline = set(self.session.look().reliable_ids)
        self.documents: list[Document] = []
        self.plan, self.waited, self.said = SlicePlan(), Waited(), ""
        self.rolled_back: bool | None = None
        self.has_calls = False
        self.objections: list[Finding] = []
        self.before: Data = {}
        self.missing: dict[str, int] = {}
        self.enough_for = 0.0  # seconds for which each slice had its minimum, at the end
        self.accepts_minimum = bool(self.params.get("accepts_minimum"))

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
        self.carry_out()
        self.remarks += still_unloading(self.session.entries.lingering)
        text = "Nothing differs: %s." % (progress(self.look, plan) or "%s is not there" % self.id)
        if plan.changes:
            verb = "would be" if self.session.check_mode else "is"
            name = self.params["artifact"] or self.params["id"] or self.id
            text = outcome(" ".join([name, verb, DONE[plan.step]]), plan, name.partition(":")[0])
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
            identity = self.id if plan.applies else ""
            can_go_back = any(plan.before.values()) and not self.params.get("is_undo")
            watch = Watch(self.session, plan, identity, self.accepts_minimum, can_go_back)
            try:
                self.send()
                with_retries(self.session, partial(self.attempt, watch))
                self.enough_for = watch.enough_for
            except AetherError as error:
                if not plan.changes or error.kind in LEFT_SO:
                    raise
                raise self.undone(error, steps, self.params["allow_downtime"]) from error
        left = ", ".join(artifact for artifact in plan.left if artifact in self.seen.hosts)
        if left:
            text = "%s still runs, without a blueprint. To remove it, delete %s and apply it again."
            raise AetherError("cannot", text % (left, self.id))

    # --- before

    def planned(self) -> SlicePlan:
        params, seen = self.params, self.seen
        allowed = [code for code, option in ALLOWABLE.items() if params[option]]
        if params["artifact"]:
            return plan_scale(seen, params["artifact"], params["instances"], allowed)
        if params["state"] == "absent" or self.blueprint is None:
            return self.planned_deletion()
        if params.get("is_undo") and not params["allow_downtime"]:
            allowed.append("stay")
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
        # A blueprint whose slices stay the same may differ in the rest of its file.
        if new and self.own and plan.wanted and not plan.changes:
            kept = kept_file(session, self.own) or Blueprint("", ())
            if kept.text != new.text and (kept.more or new.more):
                plan.step, plan.changes = "apply", ["%s: other settings than slices" % self.id]
        self.before = self.picture()
        self.remarks += plan.remarks
        found = [*plan.refusals]
        if plan.changes:
            found += unsafe_to_write(self.look, self.params["allow_starting"])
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
        floor, params = self.session.dialect.FLOOR, self.params
        found = (
            floor.findings(params["artifact"], params["instances"]) if params["artifact"] else []
        )
        for entry in (
            self.blueprint.slices if self.blueprint and params["state"] != "absent" else ()
        ):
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
        if new and not self.params.get("is_follow_up") and unlisted_members(self.session):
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
        plan, session, text = self.plan, self.session, ""
        if plan.step == "scale":
            self.scale(self.params["artifact"], self.params["instances"])
        if plan.step in ("delete", "replace"):  # only a deleted blueprint loses slices
            self.delete("; ".join(plan.changes))
        if plan.step == "replace" and not session.check_mode:
            self.wait_for(SlicePlan(wanted=dict.fromkeys(plan.before, 0)))
            plan.before = {}
        if plan.applies and self.blueprint:
            self.apply(self.blueprint)
            is_kept = self.blueprint.more or self.params.get("keep_file")
            text = self.blueprint.text if is_kept else ""
        if plan.applies or plan.step == "delete":
            others = [base(d.id) for d in self.documents if d.id != self.id]
            try:
                keep_file(session, self.id, text)
                if plan.step == "delete" and base(self.id) not in others:
                    Record(session, self.id).write({})
            except AetherError as error:  # the change itself is made
                self.remarks.append("The notes for saved states are old: %s" % error)

    def scale(self, artifact: str, instances: int) -> None:
        session, why = self.session, "scale %s to %d instances" % (artifact, instances)
        if session.dialect.COMMANDS:
            self.said = scale_with_program(session, self.params["cli"], artifact, instances)
        else:
            self.write(session.dialect.scale(artifact, instances), why)

    def apply(self, blueprint: Blueprint) -> None:
        dialect = self.session.dialect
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
        if self.has_calls:
            keep_from_removal(self.session, blueprint.text)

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
        timeout, stable_for = self.params["timeout"], self.params["stable_for"]
        stable_for = max(0.0, stable_for - watch.enough_for) if watch else stable_for

        def poll() -> Polled:
            nonlocal late
            look = self.session.observe()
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
        self, error: AetherError, steps: Sequence[Mapping[str, Any]], allow_downtime: bool = True
    ) -> AetherError:
        """Undo the change if it was rejected, costs running slices, or the user wants that.

        ``steps``: the changes that do it. Returns the error, with the outcome.
        """
        kind, plan, params = error.kind, self.plan, self.params
        costs = plan.applies and kind == "failed" and any(plan.before.values())
        costs = costs or plan.step == "replace" or kind == "rejected"
        if not steps or params.get("is_undo") or not (costs or params["rollback_on_failure"]):
            return error
        self.session.say("the change has failed: roll back")
        text, self.rolled_back = "Restored the previous state.", True
        try:
            same = {"cli": params["cli"], "accepts_minimum": self.accepts_minimum}
            restore(self.session, steps, allow_downtime=allow_downtime, **same)
        except AetherError as second:
            text, self.rolled_back = "It could not be undone: %s" % second.message, False
        self.session.observe()
        data = {**error.data, "rolled_back": self.rolled_back}
        return AetherError(kind, continued(error.message, text), **data)

    def way_back(self) -> list[Data]:
        """Options of the changes that restore what is there now."""
        if self.plan.step == "scale":
            ran = self.plan.before.items()
            return [{"artifact": artifact, "instances": count} for artifact, count in ran if count]
        former = former_blueprint(self.session, self.own)
        return former.steps or [{"id": self.id, "state": "absent"}]

    # --- the result

    def result(self, text: str, predicted: bool = False) -> Data:
        """``predicted``: in check mode."""
        text = reduce(continued, self.remarks, text).strip()
        common = common_result(self.session, self.look, self.waited, msg=text, remarks=self.remarks)
        if not self.look.reliable:
            return common
        hosts, plan, after = self.seen.hosts, self.plan, self.picture(predicted)
        since = max(0.0, round(self.waited.seconds - self.params["stable_for"], 2))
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
