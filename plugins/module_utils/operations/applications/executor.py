# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the writes of a plan, and waits until the members show it.

The product answers "applied" before a change is made, and sometimes never makes it. A write that
ends with an error may have been made (docs/product.md 7). So only the members' views count.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace

from ...api.client import Answer, Write
from ...basics.errors import AetherError
from ...basics.names import base
from ...basics.waiting import SOON, Lasting, Polled
from ...cluster.applications.blueprints import Blueprint, Slice
from ...cluster.applications.slice_plan import (
    Outcome,
    SlicePlan,
    as_shown,
    lacking,
    minimums,
    progress,
    too_few,
)
from ...cluster.look import Look
from ..session import Session
from ..state import pauses
from ..via_leader import WriteFailed, ask, write_through
from .follow import NOT_TAKEN_AFTER, Watch, wait_until_removed
from .messages import listed
from .planning import compare_blueprint
from .released import Record, keep_file, read_documents

LAGGING = 5.0  # seconds that a member may need to show a change, before it counts as out of sync
REST_WITHIN = 12.0  # seconds for the other instances, when each slice has its minimum
WHERE_JARS_GO = (
    " Deploy the slice with the playbook deploy, or copy its JAR with aether_artifact. If it was"
    " uploaded with Aether's command line or mvn deploy, set aether_repositories:"
    " [builtin, local], and run rolling_restart."
)


class Executor:
    """Carries out one plan, and never rolls it back. In check mode it only lists the writes."""

    def __init__(self, session: Session, plan: SlicePlan):
        self.session = session
        self.plan = plan
        self.expected = plan  # with the counts that the members must show for now
        self.outcome = Outcome(plan)
        self._documents = plan.documents
        self._in_sync = set(session.last.reliable_ids)
        self._has_minimum = Lasting()

    def run(self) -> Outcome:
        """Send the plan, and wait. Without changes, wait for instances that are on their way."""
        is_on_its_way = not self.session.check_mode and lacking(self.session.last, self.plan)
        if self.plan.changes or is_on_its_way:
            self._carry_out()
        return self.outcome

    def expect(self, entry: Slice) -> None:
        """From now on, the members must show other numbers for a slice."""
        self.expected = self.expected.with_slice(entry, len(self.session.last.layout.on_duty))
        if not self.session.check_mode:
            self.outcome = replace(self.outcome, plan=self.expected)

    def remark(self, *sentences: str) -> None:
        self.outcome = replace(self.outcome, remarks=(*self.outcome.remarks, *sentences))

    def _carry_out(self) -> None:
        if self.session.check_mode:
            self._send()
            return
        if self.plan.applies:
            wait_until_removed(self.session, minimums(self.plan))
            pauses.remember(self.session)
        try:
            self._send_and_wait()
        except AetherError as error:
            self.outcome = replace(self.outcome, failure=error)
        else:
            self.outcome = replace(self.outcome, enough_for=self._has_minimum.seconds)

    def _send_and_wait(self) -> None:
        # The members show these counts until they have taken the change.
        watch = Watch(self.session, {} if self.plan.step == "replace" else self.plan.running)
        self._send()
        self.wait(watch)
        pauses.pause_again(self.session)

    # --- sending

    def _send(self) -> None:
        plan = self.plan
        if plan.step == "scale":
            self._scale(plan.artifact, plan.counts[plan.artifact])
        if plan.step in ("delete", "replace"):
            self._delete("; ".join(plan.changes))
        if plan.step == "replace" and not self.session.check_mode:
            self.wait(goal=SlicePlan(wanted=dict.fromkeys(plan.leaving, 0)))
        if plan.applies and plan.blueprint:
            self._apply(plan.blueprint)
        if plan.step == "delete":
            self._write_notes(None)

    def _scale(self, artifact: str, count: int) -> None:
        def is_shown() -> bool:
            return as_shown(self.session.last.layout, artifact).instances == count

        why = f"scale {artifact} to {count} instances"
        self._write(self.session.dialect.scale(artifact, count), why, is_shown)

    def _apply(self, blueprint: Blueprint) -> None:
        self._post(blueprint)
        self._write_notes(blueprint)

    def _post(self, blueprint: Blueprint) -> None:
        session = self.session
        was_listed = self._is_listed()

        def is_shown() -> bool:
            self._documents = read_documents(session)
            now = compare_blueprint(session, blueprint, self.plan.policy, self._documents)
            return self._is_listed() != was_listed or not now.changes

        why = "; ".join(self.plan.changes)
        try:
            answer = self._write(session.dialect.apply(blueprint.text), why, is_shown)
        except WriteFailed as error:
            if error.lacks_artifact:
                error.message += WHERE_JARS_GO
            raise
        for sentence in session.dialect.not_bound(answer):
            session.say(sentence)
            self.remark(sentence)

    def _delete(self, why: str) -> None:
        session = self.session

        def is_gone() -> bool:
            self._documents = read_documents(session)
            return not self._is_listed()

        # Previous versions go first, because they would show again without their successor.
        for identity in ask(session, session.dialect.former_ids, self.plan.id):
            request = session.dialect.delete(identity)
            write_through(session, request, "a previous version", lambda: False)
        self._write(session.dialect.delete(self.plan.id), why, is_gone)
        self._documents = [document for document in self._documents if document.id != self.plan.id]

    def _is_listed(self) -> bool:
        return any(document.id == self.plan.id for document in self._documents)

    def _write(self, request: Write, why: str, is_shown: Callable[[], bool]) -> Answer:
        def took_effect() -> bool:
            return bool(self.session.observe().reliable) and is_shown()

        return write_through(self.session, request, why, took_effect)

    def _write_notes(self, blueprint: Blueprint | None) -> None:
        """Keep the file of the applied blueprint for saved states. None: it was deleted."""
        identity = self.plan.id
        is_kept = blueprint and (blueprint.more or self.plan.policy.keep_file)
        others = [base(document.id) for document in self._documents if document.id != identity]
        try:
            keep_file(self.session, identity, blueprint.text if blueprint and is_kept else "")
            if blueprint is None and base(identity) not in others:
                Record(self.session, identity).write({})
        except AetherError as error:  # the change itself is made
            self.remark(f"The notes for saved states are old: {error}")

    # --- waiting

    def wait(self, watch: Watch | None = None, goal: SlicePlan | None = None) -> None:
        """Wait until the members show ``goal``, by default what is expected.

        ``watch`` may end the wait earlier. Raises AetherError.
        """
        session = self.session
        policy = self.plan.policy
        watched = self._has_minimum.seconds if watch else 0.0  # in previous tries
        stable_for = max(0.0, policy.stable_for - watched)
        shortfall = _Shortfall(self._in_sync)

        def poll() -> Polled:
            look = session.observe()
            with suppress(AetherError):  # a task runs as soon as its first instance has started
                pauses.pause_again(session)
            for entry in watch.check(look, self.expected) if watch else ():
                self.expect(entry)
            shortfall.update(look, goal or self.expected)
            line = progress(look, goal or self.expected) or "".join(shortfall.lacks[:1])
            gives_up = bool(watch) and self._gives_up_the_rest(look, stable_for)
            return gives_up or not shortfall.lacks, line

        waited = session.wait(poll, policy.timeout, stable_for, longest_pause=SOON)
        if not waited.met and watch and watch.untaken and self.plan.applies:
            # A rejected blueprint must be removed, because the next leader would start it. The
            # cluster may also be slow.
            longer = session.wait(poll, NOT_TAKEN_AFTER, stable_for, longest_pause=SOON)
            waited = replace(longer, seconds=waited.seconds + longer.seconds)
        self.outcome = replace(self.outcome, waited=waited)
        if not (waited.met or watch and self.expected.is_enough(session.last)):
            message = listed(f"Not done after {waited.seconds:.0f} s", shortfall.lacks)
            raise AetherError("not_settled", message, left=shortfall.lacks, last=waited.last)
        missing = too_few(session.last, goal or self.expected) if shortfall.lacks else {}
        self.outcome = replace(self.outcome, missing=missing)
        if late := shortfall.late:
            self.remark(f"{late} is out of sync now, and does not show this change. Restart it.")

    def wait_until_unloaded(self) -> None:
        """Wait until no node has loaded a previous version. It may outlast its entry.

        That is no fault of the new version, so it is only a remark if it stays.
        """
        gone = set(self.plan.gone)

        def poll() -> Polled:
            views = self.session.observe().answering
            if not views:
                return False, "No member tells whether the previous version is still loaded."
            late = [view.id for view in views if gone.intersection(view.loaded or ())]
            return not late, f"The previous version is still loaded on {', '.join(late)}."

        waited = self.session.wait(poll, self.plan.policy.timeout, longest_pause=SOON)
        if not waited.met:
            self.remark(f"{waited.last} It may answer requests. Run rolling_restart.")

    def _gives_up_the_rest(self, look: Look, stable_for: float) -> bool:
        """Whether enough runs, and the other instances have had their time.

        The wait goes on for ``stable_for`` after that, which counts for their time.
        """
        return self._has_minimum.has_lasted(self.expected.is_enough(look), REST_WITHIN - stable_for)


class _Shortfall:
    """Follows what the members do not show yet, from look to look."""

    def __init__(self, in_sync: set[str]):
        self._in_sync = in_sync
        self._lagging = Lasting()
        self.lacks: list[str] = []
        self.late = ""  # the members that were in sync, and are not now

    def update(self, look: Look, goal: SlicePlan) -> None:
        self.lacks = lacking(look, goal)
        ready = {view.id for view in look.answering if view.ready}
        self.late = ", ".join(sorted(self._in_sync & ready - set(look.reliable_ids)))
        if not self._lagging.has_lasted(self.late, LAGGING) and self.late:
            self.lacks.append(f"{self.late} has not caught up")
