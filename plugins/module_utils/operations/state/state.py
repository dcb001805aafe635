# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_state: saves the state of a cluster to a directory, and restores it.

A save ends when the directory is read back and verified. A restore sends what is missing, and ends
when every slice is active and every member in sync shows the state again (docs/product.md 3).
"""

from __future__ import annotations

import os
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from ...api.client import EndpointTrouble, Write
from ...api.management.scheduled_task import Task
from ...api.untrusted import printable
from ...basics.errors import AetherError, Data, Options
from ...basics.findings import Finding
from ...basics.option_names import named
from ...basics.options import options, required
from ...basics.text_files import read_text
from ...basics.waiting import FIRST_PAUSE, SOON, Polled, Waited
from ...cluster.applications.blueprints import FEWEST_INSTANCES, Blueprint, from_toml
from ...cluster.applications.needs import Manifest
from ...cluster.applications.new_version import lost_messages
from ...cluster.applications.predictions import unloadable
from ...cluster.applications.slice_plan import SlicePlan, has_shown_minimum, lacking, progress
from ...cluster.applications.stored_limits import too_many_settings
from ...cluster.look import Look
from ...cluster.members.refusals import unsafe_to_write
from ...host.jars.archive import UnfitJar
from ...host.jars.slice_jar import read_slice
from ...saving import restart_journal, saved
from ...saving.april import NODE_OVERRIDE, OWN_NOTE, applications_to_rebuild, restorable_part
from ...saving.blueprint_files import as_released, fits
from ...saving.difference import Difference, Step, absent, overview, replaced_slices, slices_of
from ...saving.state import summary, with_counts_up_to
from ...saving.wanted_counts import with_lowest_counts
from ..applications.configured import has_backup
from ..applications.jars import Jars, unlisted_members
from ..routes import check_routes, read_routing
from ..session import Session
from ..via_leader import able, failing_with, key_refusals, refused, write_through
from . import full_restart, pauses
from .gathered import ALLOWABLE, Gathered, check_source, store
from .unset_overrides import note_unset, set_unset

ARGUMENT_SPEC: Data = {
    "overrides": {"type": "dict", "default": {}, "no_log": True},
    "allow": {"type": "list", "elements": "str", "choices": list(ALLOWABLE), "default": []},
    "state": {"choices": ["saved", "restored", "noted", "fetched"], "default": "restored"},
    "phase": {"choices": list(restart_journal.PHASES)},
    **required(path="path"),
    **options("path", blueprint_files=[], copy=""),
    **options(cluster="aether", source="", packed=False, since=0.0, timeout=60.0, stable_for=0.5),
    **options(overwrite=False, allow_starting=False, keep_newer=False, max_instances=0),
}
SHOWS_AFTER = 10.0  # seconds
VARIABLES = {
    "source": "aether_state_source",
    "overwrite": "aether_state_overwrite",
    "allow": "aether_state_allow",
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``no_member_answers``, ``refused``,
    ``incomplete``, ``unwritable``, ``write_failed``, ``not_settled``, ``differs``.
    """
    path, state = os.path.abspath(os.path.expanduser(params["path"])), params["state"]
    if state == "fetched":
        return full_restart.fetch(session, params["copy"], path)
    if state == "noted":
        return full_restart.note(session, path, params["phase"], params["source"])
    check_source(session, params["source"])
    if state == "saved":
        return save(path, params, session)
    restore = Restore(saved.read(path), params, session)
    restore.compare(session.look())
    with failing_with(restore.result):
        outcome = restore.carry_out()
        check_routes(session)
        return restore.result(" ".join([outcome, *restore.gaps]))


# --- save


def save(path: str, params: Options, session: Session) -> Data:
    files = _read_files(params["blueprint_files"])
    before = saved.read(path) if os.path.isdir(path) else None
    now = Gathered(session, session.look(), params["source"], before)
    now.find_removed()
    files = [as_released(file, now.state) for file in files]
    if not before:
        now.find_jars()
    result, shown = partial(now.result, path=path), now.sentence()
    with failing_with(result):
        if not now.told:
            raise AetherError("no_member_answers", "Nothing was saved: %s" % shown)
        differs = "; ".join(now.changes_since_save())
        if before and differs:
            text = (
                "'%s' has another state, saved at %s, and is not overwritten. Give a new directory."
                " Differences: %s."
            )
            raise AetherError("other_state", text % (path, before.version.at, differs))
        if before:
            done = result("This state is saved in %s already." % path)
            return _marked(done, before.missing_jars, "Save again, into a new directory.")
        refuse_losses(params, now, files)
        if session.check_mode:
            done = result("Would be saved in %s: %s" % (path, shown), changed=True)
            return _marked(done, now.without_jar, now.why_without_jar())
        with saved.writing(path) as folder:
            store(folder, now, files, params["overrides"], cluster=params["cluster"])
            refuse_losses(params, now, files)  # some artifacts may be unreadable
    lost = saved.read(path, with_checksums=False).left_out
    text = "Saved in %s and read back: %s" % (path, shown)
    text += " LOST, as allowed: %s." % printable(", ".join(lost)) if lost else ""
    missing = sorted({*now.without_jar, *now.unreadable})
    done = _marked(result(text, changed=True), missing, now.why_without_jar())
    if params["packed"]:
        done["packed"] = saved.pack(path, session.folder or os.path.dirname(path))
    return done


def _marked(result: Data, missing: Sequence[str], why: str) -> Data:
    """The result of a save, with a warning if it lacks the JARs ``missing``."""
    if missing:
        text = "INCOMPLETE BACKUP. It has no JAR of %s, which new hosts would need. %s"
        text %= (", ".join(missing), why)
        result = {**result, "msg": "%s %s" % (result["msg"], text), "warnings": [text]}
    return {**result, "missing_jars": list(missing)}


def _read_files(paths: Sequence[str]) -> list[Blueprint]:
    """The blueprints that the user gives. Raises AetherError with all findings."""
    given, findings = [], []
    for path in paths:
        try:
            blueprint, wrong, _remarks = from_toml(read_text(path), FEWEST_INSTANCES)
        except AetherError as error:
            blueprint, wrong = None, [error.message]
        findings += ["'%s': %s" % (path, sentence) for sentence in wrong]
        given += [blueprint] if blueprint else []
    if findings:
        text = "Nothing was saved: %s" % " ".join(findings)
        raise AetherError("bad_input", text, findings=findings)
    return given


def refuse_losses(params: Options, gathered: Gathered, files: Sequence[Blueprint]) -> None:
    """Raise one AetherError with all refusals and with all losses that are not allowed."""
    losses = gathered.losses([file.id for file in files], params["overrides"])
    found = [loss for loss in losses if loss.code not in params["allow"]]
    kept = {blueprint.id: blueprint for blueprint in gathered.state.blueprints}
    for file in files:
        if file.id not in kept or not fits(file, kept[file.id]):
            text = (
                "The file of the blueprint %s is not the one that was applied: the cluster has %s."
            )
            there = slices_of(kept[file.id]) if file.id in kept else "no such blueprint"
            found.append(Finding("file", text % (file.id, there)))
    if gathered.tie():
        found.append(Finding("tied", gathered.tie()))
    if found:
        raise refused(found)


# --- restore


class Restore:
    """``saved``: the state to restore. ``now``: that of the cluster. ``done``: what was sent.

    ``replaces``: whether newer state of the cluster is replaced. That needs ``overwrite``.
    ``of_nodes``: overrides for single nodes, which Aether cannot keep.
    ``to_rebuild``: applications whose slices it cannot load.
    """

    now: Gathered

    def __init__(self, found: saved.Saved, params: Options, session: Session):
        self.session, self.params = session, params
        found = saved.without_masks(found)
        most = max(0, params["max_instances"])
        state = restorable_part(found)
        state = with_counts_up_to(state, most) if most else state
        self.of_nodes = sorted(filter(NODE_OVERRIDE.fullmatch, found.state.overrides))
        self.to_rebuild = applications_to_rebuild(found)
        # What the user gives is not lost.
        lost = [name for name in found.left_out if name not in params["overrides"]]
        left_out = (*lost, *self.of_nodes)
        self.saved = replace(found, state=with_lowest_counts(state), left_out=left_out)
        self.replaces = not params["keep_newer"]
        self.done: dict[str, Step] = {}  # by its reason
        self.applied: set[str] = set()  # slices
        self.lacking: list[str] = []  # what the slices lack beyond their minimums
        self.unpaused: dict[Task, Step] = {}  # saved pauses that the cluster still lacks
        self.downtime: float | None = None
        self.waited = Waited()
        self.gaps: list[str] = []  # what check mode says about lost messages

    def compare(self, look: Look) -> Difference:
        self.now = Gathered(self.session, look, before=self.saved)
        return self.now.difference.without_pauses()

    def carry_out(self) -> str:
        """Returns what was done, as sentences."""
        self.wait_for_backup()
        steps, path = self.plan(), self.saved.path
        self.settle_secret_overrides()  # first, because a slice may not start without them
        self.put_back(steps)
        if self.session.check_mode:
            self.done.update({step.why: step for step in self.unpaused.values()})
            head = "Would be restored:" if self.done else f"Nothing differs from {path}."
            return "\n".join([head, *overview(self.done.values()), *self._about_rebuilding()])
        left = self.compare(self.session.last)
        # The product may carry out a blueprint once more, after the numbers.
        if {step.kind for step in left.steps(self.replaces)} == {"count"} and self.applied:
            self.put_back(left.steps(self.replaces))
            left = self.compare(self.session.last)
        gone = absent(self.saved.state, self.now.state)
        if gone or left.without_counts().steps(self.replaces):
            differs = left.sentences() or ["blueprint %s: none" % name for name in gone]
            text = "Everything was sent, but the cluster still differs from %s: %s."
            text = text % (path, "; ".join(differs))
            raise AetherError("differs", text, difference=differs)
        return "\n".join(map(printable, [*self._outcome(), *self._left_over(left)]))

    def _outcome(self) -> Iterator[str]:
        """Says what was restored, and how the slices are."""
        if self.done:
            yield f"Restored from {self.saved.path}:"
            yield from overview(self.done.values())
        else:
            yield f"Nothing differs from what was saved in {self.saved.path}."
        if self.lacking:
            lacks = "; ".join(self.lacking)
            yield f"Warning: each slice has its minimum, but {lacks}. status shows what is left."
        elif not self.to_rebuild:
            yield "Every slice is active."
        if self.downtime:
            end = "the restore ended" if self.lacking else "every slice was active"
            yield f"The cluster was down for {self.downtime} s, from the first stop until {end}."

    def _left_over(self, left: Difference) -> Iterator[str]:
        """Says what is not as it was at the save."""
        if left.newer:
            yield "The cluster also has newer state:"
            yield from (f"- {step.why}" for step in left.newer)
        # The first release also named notes of April's autoscaler, which nobody needs.
        lost = [name for name in self.saved.left_out if not name.startswith(OWN_NOTE)]
        lost = [name for name in lost if name not in self.of_nodes]
        if lost:
            yield f"Not restored, because it was not saved: {', '.join(lost)}."
        if self.unpaused:
            names = pauses.in_words(self.unpaused)
            yield f"Warning: these tasks could not be paused: {names}. Run restore_state again."
        if self.of_nodes:
            yield (
                f"Not restored, because it is for one node: {', '.join(self.of_nodes)}."
                " Put it into its aether_config."
            )
        yield from self._about_rebuilding()

    def _about_rebuilding(self) -> list[str]:
        if not self.to_rebuild:
            return []
        sentence = (
            "Not restored, because Aether 1.0.0-rc4 cannot load slices of the April builds:"
            f" {', '.join(self.to_rebuild)}. Rebuild these applications, and run deploy."
        )
        return [printable(sentence)]

    def settle_secret_overrides(self) -> None:
        """Set those that an earlier restore has left out, and note those that this one does."""
        for key in set_unset(self.session, self.params["overrides"]):
            why = f"configuration override {printable(key)}: it had no value"
            self.done[why] = Step("override", key, None, why)
        lost = {name for kind, name in self.saved.lost if kind == "override"}
        note_unset(self.session, lost.difference(self.of_nodes))

    def put_back(self, steps: Sequence[Step]) -> None:
        """Send all steps together, so that all slices start at once."""
        for step in steps:
            self.send(step)
        if not self.session.check_mode:
            self.wait_until_active()

    def wait_for_backup(self) -> None:
        """With ``[backup]`` the product restores first, and takes no writes until then.

        What it has restored stays, unless the user overwrites it (docs/product.md 3).
        Not every task can read whether the section is there, so each one waits for writes.
        """
        session = self.session
        if not session.last.reliable:
            return
        if has_backup(session):
            self.replaces = self.replaces and self.params["overwrite"]
        if session.check_mode:
            return
        wait_until_restored(session, self.params["timeout"])
        self.compare(session.look())

    def result(self, text: str = "") -> Data:
        return self.now.result(
            text,
            waited=self.waited,
            path=self.saved.path,
            restored=list(self.done),
            saved={"summary": summary(self.saved.state), "at": self.saved.version.at},
            downtime_seconds=self.downtime,
            **({"warnings": self._about_rebuilding()} if self.to_rebuild else {}),
        )

    def plan(self) -> list[Step]:
        """What to send. Raises AetherError, before anything is sent."""
        difference, params = self.now.difference.without_pauses(), self.params
        self.unpaused = {s.value: s for s in self.now.difference.missing if s.kind == "pause"}
        if not params["overwrite"]:  # a count that has drifted stays, and refuses nothing
            difference = replace(difference, newer=difference.without_counts().newer)
        newer = [step.why for step in difference.newer]
        if newer and self.replaces and not params["overwrite"]:
            text = (
                "Refused, no changes were made. The cluster has newer state than %s (saved at %s):"
                f" %s. To overwrite it, set {named('aether_state_overwrite=true')}."
            )
            text = text % (self.saved.path, self.saved.version.at, "; ".join(newer))
            raise AetherError("newer_state", text, newer=newer, difference=difference.sentences())
        steps = difference.steps(self.replaces)
        if not steps:
            return []
        blueprints = [step.value for step in steps if step.kind == "blueprint"]
        slices = {artifact for blueprint in blueprints for artifact in blueprint.artifacts}
        refusals = unsafe_to_write(self.session.last, params["allow_starting"])
        refusals += key_refusals("ADMIN", self.session)
        refusals += unloadable(self._manifests(slices))
        refusals += self._too_many_overrides()
        hidden = {s.name for s in steps if s.kind == "override" and s.value is None}
        for key in sorted(hidden.difference(params["overrides"])):
            text = f"The API hides the value of %s. Give it in {named('aether_overrides')}."
            refusals.append(Finding("override", text % printable(key)))
        refusals = refusals or self._complete_jars(slices)
        if refusals:
            raise refused(refusals)
        return steps

    def _too_many_overrides(self) -> list[Finding]:
        """Refuse what the cluster or the user adds past a limit. The saved state alone may be."""
        present = self.now.state.overrides
        restored = self.saved.state.overrides
        together = too_many_settings({**present, **restored}, present, restored)
        return together or too_many_settings(self.params["overrides"], {})

    def _manifests(self, slices: set[str]) -> Iterator[Manifest]:
        """Read these slices in their saved JARs, or else in the cluster's, when they are needed."""
        jars = Jars(self.session, self.session.last)
        for artifact in sorted(slices):
            with suppress(UnfitJar):  # also one that is nowhere
                yield read_slice(self.saved.jars.get(artifact) or jars.read(artifact))

    def _complete_jars(self, slices: set[str]) -> list[Finding]:
        """Put the JARs of the blueprints to restore where the members look for them."""
        if self.session.disks is None or not slices:
            return []
        if refusals := unlisted_members(self.session):
            return refusals
        jars, running = Jars(self.session, self.session.last), set(self.now.state.names()) - slices
        jars.store_all({a: path for a, path in self.saved.jars.items() if a not in running})
        return [replace(refusal, code="artifact") for refusal in jars.provide(slices)]

    def send(self, step: Step) -> None:
        def is_shown() -> Polled:
            views = self.session.observe().reliable
            text = "the members do not show %s yet" % step.name
            return bool(views) and all(step.name in view.targets for view in views), text

        def took_effect() -> bool:
            left = self.compare(self.session.observe()).steps()
            return (step.kind, step.name) not in {(s.kind, s.name) for s in left}

        if step.kind == "count" and not self.session.check_mode:
            self.session.wait(is_shown, SHOWS_AFTER, longest_pause=SOON)
            if {view.targets.get(step.name) for view in self.session.last.reliable} == {step.value}:
                return  # a slice that the cluster adds has its number already
        if step.kind == "blueprint":
            self.announce_lost_messages(step)
            self.applied |= step.value.own
        why = "as it was saved; %s" % step.why
        write_through(self.session, self._request(step), why, took_effect)
        self.done[step.why] = step

    def announce_lost_messages(self, step: Step) -> None:
        """A subscriber's running version unloads before the saved one starts."""
        session = self.session
        replaced = replaced_slices(step.value, self.now.state)
        subscribers = read_routing(session).subscribers if replaced else {}
        topics = {artifact: subscribers[artifact] for artifact in replaced & subscribers.keys()}
        for sentence in lost_messages(topics):
            session.say(sentence)
            if session.check_mode:
                self.gaps.append(sentence)

    def pause_tasks(self) -> None:
        """A task is listed, and runs, from the start of its slice. A failure is only reported."""
        if not self.unpaused:
            return
        with suppress(AetherError):
            listed = self.unpaused.keys() & pauses.read_tasks(self.session).keys()
            for task in sorted(listed):
                pauses.pause(self.session, [task])
                step = self.unpaused.pop(task)
                self.done[step.why] = step

    def _request(self, step: Step) -> Write:
        dialect, name, value = self.session.dialect, step.name, step.value
        if step.kind == "override":
            return dialect.set_override(name, str(self.params["overrides"].get(name, value)))
        if step.kind == "threshold" and value is None:
            return dialect.remove_threshold(name)
        make = {
            "artifact": lambda: dialect.store(name, self.saved.jars[name].read_bytes()),
            "blueprint": lambda: dialect.apply(self.saved.text(name)),
            "count": lambda: dialect.scale(name, value),
            "level": lambda: dialect.set_level(name, value),
            "threshold": lambda: dialect.set_threshold(name, *value),
            "no_blueprint": lambda: dialect.delete(name),
        }
        return make[step.kind]()

    def expected(self, look: Look) -> SlicePlan:
        """Count the instances that the saved slices need. A node on duty has room for one."""
        targets = {**dict.fromkeys(self.applied, 1), **look.layout.targets}
        names = set(self.saved.state.names()).intersection(targets)
        room = len(look.layout.on_duty)
        return SlicePlan(wanted={name: min(targets[name], room) for name in names})

    def wait_until_active(self) -> None:
        """Wait until every view shows the saved slices. At the end, their minimums are enough."""

        def poll() -> Polled:
            look = self.session.observe()
            self.pause_tasks()
            plan = self.expected(look)
            return not lacking(look, plan), progress(look, plan) or "No slice has to start."

        timeout, stable_for = self.params["timeout"], self.params["stable_for"]
        self.waited = self.session.wait(poll, timeout, stable_for, longest_pause=FIRST_PAUSE)
        plan = self.expected(self.session.last)
        self.lacking = [] if self.waited.met else lacking(self.session.last, plan)
        is_enough = self.lacking and has_shown_minimum(self.session.last, plan.wanted)
        if not (self.waited.met or is_enough):
            left = self.lacking
            text = (
                "The state is restored, but after %.0f s not every slice is active: %s. Run this"
                " again, and it continues."
            )
            text = text % (self.waited.seconds, "; ".join(left) or self.waited.last.rstrip("."))
            raise AetherError("not_settled", text, left=left)
        if self.params["since"]:
            self.downtime = round(time.time() - stable_for - self.params["since"], 1)


def wait_until_restored(session: Session, timeout: float) -> None:
    """Wait until a new cluster has restored its own backup (docs/product.md 3), and takes writes.

    Raises AetherError.
    """

    def takes_writes() -> Polled:
        leader = session.endpoint_of(able(session)[0])
        try:
            session.client.write(leader, *session.dialect.change_nothing(), lambda: False)
        except EndpointTrouble as error:
            if error.trouble.kind != "unauthorized":  # the next write reports such a key
                return False, f"Aether restores its backup ({error})"
        return True, "Aether has restored its backup"

    waited = session.wait(takes_writes, timeout)
    if not waited.met:
        message = (
            f"Nothing is restored yet: after {waited.seconds:.0f} s, {waited.last}. Run this"
            " again, and it continues."
        )
        raise AetherError("not_settled", message, left=[])
