# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_state: saves the state of a cluster to a directory, and restores it.

A save ends when the directory is read back and verified. A restore sends what is missing, and ends
when every slice is active and every member in sync shows the state again (docs/product.md 2 and 8).
"""

from __future__ import annotations

import base64
import os
import time
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from ...cluster.blueprints import Blueprint, from_toml
from ...cluster.findings import Finding
from ...cluster.model import AetherError, Data, Options
from ...cluster.options import options, required
from ...cluster.refusals import unsafe_to_write
from ...cluster.slice_plan import SlicePlan, lacking, progress
from ...cluster.text_files import read_text
from ...cluster.waiting import FIRST_PAUSE, SOON, Polled, Waited
from ...saving import restart_journal, saved
from ...saving.agreement import node_of, of_silent
from ...saving.blueprint_files import fits
from ...saving.difference import Difference, Step, slices_of
from ...saving.state import summary
from ..applications.jars import Jars
from ..session import Session
from ..through import Request, key_refusals, refused, write_through
from .gathered import ALLOWABLE, Gathered, check, store

ARGUMENT_SPEC = {
    "overrides": {"type": "dict", "default": {}, "no_log": True},
    "allow": {"type": "list", "elements": "str", "choices": list(ALLOWABLE), "default": []},
    "state": {"choices": ["saved", "restored", "noted", "fetched"], "default": "restored"},
    "phase": {"choices": list(restart_journal.PHASES)},
    **required(path="path"),
    **options("path", blueprint_files=[], copy=""),
    **options(cluster="aether", source="", packed=False, since=0.0, timeout=60.0, stable_for=0.5),
    **options(overwrite=False, allow_starting=False, keep_newer=False),
}
SHOWS_AFTER = 10.0  # seconds


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``cannot``, ``no_member_answers``, ``refused``,
    ``incomplete``, ``unwritable``, ``write_failed``, ``not_settled``, ``differs``.
    """
    params = {**params, "path": os.path.abspath(os.path.expanduser(params["path"]))}
    if params["state"] == "noted":
        return _note(params, session)
    if params["state"] == "fetched":
        return _fetch(params, session)
    check(session, params["source"])
    return save(params, session) if params["state"] == "saved" else restore(params, session)


# --- save


def save(params: Options, session: Session) -> Data:
    path = params["path"]
    files = _read_files(params["blueprint_files"])
    gathered = Gathered(session, session.look(), params["source"])
    gathered.find_removed()
    result = partial(gathered.result, path=path)
    if not gathered.told:
        text = "Nothing was saved: %s" % gathered.sentence()
        raise AetherError("no_member_answers", text, result=result())
    if os.path.isdir(path):
        there = saved.read(path)
        differs = gathered.differs_from(there).sentences()
        if not differs:
            return result("This state is saved in %s already." % path)
        text = (
            "'%s' has another state, saved at %s, and is not overwritten. Give a new directory."
            " Differences: %s."
        )
        text = text % (path, there.version.at, "; ".join(differs))
        raise AetherError("other_state", text, result=result())
    refuse_losses(params, gathered, files)
    if session.check_mode:
        return result("Would be saved in %s: %s" % (path, gathered.sentence()), changed=True)
    with saved.writing(path) as folder:
        store(folder, gathered, files, params["overrides"], cluster=params["cluster"])
        refuse_losses(params, gathered, files)  # some artifacts may be unreadable
    text = "Saved in %s and read back: %s" % (path, gathered.sentence())
    left_out = saved.read(path).left_out
    if left_out:
        text += " LOST, as allowed: %s." % ", ".join(left_out)
    more = {}
    if params["packed"]:
        more["packed"] = saved.pack(path, session.folder or os.path.dirname(path))
    return result(text, changed=True, **more)


def _read_files(paths: Sequence[str]) -> list[Blueprint]:
    """The blueprints that the user gives. Raises AetherError with all findings."""
    given, findings = [], []
    for path in paths:
        try:
            blueprint, wrong, _remarks = from_toml(read_text(path))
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
        raise refused(found, result=gathered.result(path=params["path"]))


# --- restore


def restore(params: Options, session: Session) -> Data:
    """Newer state stays, unless ``overwrite`` is set."""
    run = Restore(params, session)
    steps, path = run.plan(), run.saved.path
    for step in steps:
        run.send(step)
    if session.check_mode:
        text = "Would be restored: %s." % "; ".join(run.done)
        return run.result(text if steps else "Nothing differs from %s." % path)
    run.wait_until_active()
    left = run.difference()
    if left.steps(run.replaces):
        text = "Everything was sent, but the cluster still differs from %s: %s."
        text = text % (path, "; ".join(left.sentences()))
        raise AetherError("differs", text, difference=left.sentences(), result=run.result())
    text = "Nothing differs from what was saved in %s." % path
    if run.done:
        text = "Restored from %s: %s." % (path, "; ".join(run.done))
    text += " Every slice is active."
    if run.downtime:
        down = " The cluster was down for %s s, from the first stop until every slice was active."
        text += down % run.downtime
    if left.newer:
        text += " The cluster also has newer state: %s." % "; ".join(s.why for s in left.newer)
    # The first release also named notes of the product, which it writes again by itself.
    lost = [name for name in run.saved.left_out if not name.startswith(session.dialect.OWN_NOTE)]
    if lost:
        text += " Not restored, because it was not saved: %s." % ", ".join(lost)
    return run.result(text)


class Restore:
    """``saved``: the state to restore. ``now``: that of the cluster. ``done``: what was sent.

    ``replaces``: whether newer state of the cluster is replaced.
    """

    def __init__(self, params: Options, session: Session):
        self.session, self.params = session, params
        found = saved.read(params["path"])
        # What the user gives is not lost.
        lost = tuple(name for name in found.left_out if name not in params["overrides"])
        self.saved = replace(found, left_out=lost)
        self.replaces = not params["keep_newer"]
        self.done: list[str] = []
        self.applied: set[str] = set()  # slices
        self.downtime: float | None = None
        self.waited = Waited()
        session.look()

    def difference(self) -> Difference:
        """To the state that the members show at the last look."""
        self.now = Gathered(self.session, self.session.last, before=self.saved)
        return self.now.differs_from(self.saved)

    def result(self, text: str = "") -> Data:
        return self.now.result(
            text,
            waited=self.waited,
            path=self.saved.path,
            restored=self.done,
            saved={"summary": summary(self.saved.state), "at": self.saved.version.at},
            downtime_seconds=self.downtime,
        )

    def plan(self) -> list[Step]:
        """What to send. Raises AetherError, before anything is sent."""
        difference, params = self.difference(), self.params
        newer = [step.why for step in difference.newer]
        if newer and self.replaces and not params["overwrite"]:
            text = (
                "Refused, no changes were made. The cluster has newer state than %s (saved at %s):"
                " %s. To overwrite it, set aether_state_overwrite=true."
            )
            text = text % (self.saved.path, self.saved.version.at, "; ".join(newer))
            about = {"newer": newer, "difference": difference.sentences()}
            raise AetherError("newer_state", text, result=self.result(), **about)
        steps = difference.steps(self.replaces)
        if not steps:
            return []
        # Members that do not answer yet find their own overrides when they start.
        for key, value in of_silent(self.saved.state.overrides, self.now.told).items():
            if node_of(key)[0] in self.session.members and key not in self.saved.left_out:
                why = "configuration override %s: its node does not answer" % key
                steps.insert(0, Step("override", key, value, why))
        refusals = unsafe_to_write(self.session.last, params["allow_starting"])
        refusals += key_refusals("ADMIN", self.session)
        hidden = {s.name for s in steps if s.kind == "override" and s.value is None}
        for key in sorted(hidden.difference(params["overrides"])):
            text = "The API hides the value of %s. Give it in aether_overrides."
            refusals.append(Finding("override", text % key))
        refusals = refusals or self._complete_jars(steps)
        if refusals:
            raise refused(refusals, result=self.result())
        return steps

    def _complete_jars(self, steps: Sequence[Step]) -> list[Finding]:
        """Put the JARs of the blueprints to restore where the members look for them."""
        missing = {a for s in steps if s.kind == "blueprint" for a in s.value.artifacts}
        if self.session.disks is None or not missing:
            return []
        jars, own = Jars(self.session, self.session.last), self.saved.jars
        for artifact in sorted(missing & set(own)):
            jars.store(artifact, own[artifact].read_bytes())
        lost = jars.complete(missing - set(own))
        text = "No host has the JAR of %s. Copy it there with aether_artifact."
        return [Finding("artifact", text % ", ".join(lost))] if lost else []

    def send(self, step: Step) -> None:
        def is_shown() -> Polled:
            views = self.session.observe().reliable
            text = "the members do not show %s yet" % step.name
            return bool(views) and all(step.name in view.targets for view in views), text

        def took_effect() -> bool:
            self.session.observe()
            left = self.difference().steps()
            return (step.kind, step.name) not in {(s.kind, s.name) for s in left}

        if step.kind == "count" and not self.session.check_mode:
            self.session.wait(is_shown, SHOWS_AFTER, longest_pause=SOON)
            if {view.targets.get(step.name) for view in self.session.last.reliable} == {step.value}:
                return  # a slice that the cluster adds has its number already
        why = "as it was saved; %s" % step.why
        write_through(self.session, self._request(step), why, took_effect)
        self.done.append(step.why)
        if step.kind == "blueprint":
            self.applied |= step.value.own

    def _request(self, step: Step) -> Request:
        dialect, name, value = self.session.dialect, step.name, step.value
        if step.kind == "override":
            node, key = node_of(name)
            return dialect.set_override(key, str(self.params["overrides"].get(name, value)), node)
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

    def wait_until_active(self) -> None:
        """Wait until every saved slice has its active instances in every view.

        There is room for one instance on each node on duty.
        """
        plan, applied = SlicePlan(), dict.fromkeys(self.applied, 1)

        def poll() -> Polled:
            look = self.session.observe()
            targets, room = {**applied, **look.layout.targets}, len(look.layout.on_duty)
            names = set(self.saved.state.names()).intersection(targets)
            plan.wanted = {name: min(targets[name], room) for name in names}
            return not lacking(look, plan), progress(look, plan) or "nothing to wait for"

        timeout, stable_for = self.params["timeout"], self.params["stable_for"]
        self.waited = self.session.wait(poll, timeout, stable_for, longest_pause=FIRST_PAUSE)
        if not self.waited.met:
            left = lacking(self.session.last, plan)
            text = (
                "The state is restored, but after %.0f s not every slice is active: %s. Run this"
                " again, and it continues."
            )
            text = text % (self.waited.seconds, "; ".join(left) or self.waited.last)
            raise AetherError("not_settled", text, left=left, result=self.result())
        if self.params["since"]:
            self.downtime = round(time.time() - stable_for - self.params["since"], 1)


# --- a full restart


def _note(params: Options, session: Session) -> Data:
    """Right before the first stop of a full restart, the members must show the saved state."""
    path, phase = params["path"], params["phase"]
    if not phase:
        raise AetherError("bad_input", "state: noted needs the option 'phase'.")
    # Without a majority nothing can change, and members hide their state.
    if phase == "stopping" and (look := session.look()).holds("majority"):
        before = saved.read(path)
        found = Gathered(session, look, params["source"], before).differs_from(before).sentences()
        if found:
            text = (
                "No node was stopped. The cluster changed after the save: %s. Run the play again."
            )
            raise AetherError("late_change", text % "; ".join(found), difference=found)
    return {
        "changed": True,
        "path": path,
        "journal": [{"phase": phase, "at": round(time.time(), 3), "ids": list(session.members)}],
        "downtime_seconds": None,
        "msg": "%s is %s now." % (path, phase),
    }


def _fetch(params: Options, session: Session) -> Data:
    """Copy the saved state of a full restart from the host, if another controller has begun it.

    Also in check mode, which needs it.
    """
    answer: Data = {}
    if session.on_host is not None:
        answer = session.on_host("ansible.builtin.slurp", {"src": params["copy"]})
    if "content" not in answer:
        text = "The saved state of the interrupted full restart cannot be fetched: %s"
        raise AetherError("incomplete", text % answer.get("msg", "no answer"))
    saved.unpack(base64.b64decode(answer["content"]), params["path"])
    found = saved.read(params["path"])
    text = "The state that was saved at %s is in %s now." % (found.version.at, found.path)
    return {"changed": True, "path": found.path, "msg": text}
