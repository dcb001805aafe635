# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the state from every member, names what cannot be restored, and writes the rest to a disk.

The API does not show the whole state: it hides the values of some configuration overrides, and
everything in a blueprint's file except the slices.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

from ...api.client import Client, Endpoint, EndpointTrouble
from ...api.management.settings import DEFAULT_THRESHOLDS
from ...api.untrusted import printable
from ...basics.causes import in_words
from ...basics.errors import AetherError, Data
from ...basics.findings import Finding, about
from ...basics.option_names import named
from ...basics.times import utc
from ...cluster.applications.blueprints import Blueprint, Document
from ...cluster.applications.failures import removed_by_product
from ...cluster.look import Look
from ...cluster.report import columns
from ...saving import saved, stored
from ...saving.agreement import agreement
from ...saving.blueprint_files import after_rollbacks, text_of, whole_file
from ...saving.difference import Difference, difference
from ...saving.saved import Saved
from ...saving.state import Kept, Part, State, as_data, dormant, summary
from ...saving.wanted_counts import with_wanted_counts
from ..applications.jars import LARGEST_DOWNLOAD, LARGEST_UPLOAD, Jars, sha1_of
from ..session import Session, common_result
from ..via_leader import ask_each, ask_members
from .pauses import STANDBY_NOTE, from_note
from .unset_overrides import as_state

HEAD = ("MEMBER", "QUORUM", "STATE", "SHOWS")
SHOWN_PARTS = ("blueprints", "slices", "thresholds")  # the lines below the table have the others
# The codes of what a saved state may lack if the user allows it.
ALLOWABLE = ("blueprint", "counts", "override", "artifact", "orphan", "dormant", "nothing")


def check_source(session: Session, source: str) -> None:
    """Raise AetherError if the member whose state is to count is none."""
    if source and session.members and source not in session.members:
        text = f"{named('source')} names {source}, which is not a member"
        raise AetherError("bad_input", f"{text} ({', '.join(session.members)}).")


class Gathered:
    """``told``: what each member shows. ``agreed``: who agrees. ``state``: what counts.

    ``before``: a saved state, whose artifacts are looked for, too. ``difference``: to that one.
    ``unreadable``: artifact -> error. ``removed``: sentences about blueprints that the product has
    removed. ``without_jar``: artifacts for which ``find_jars`` has found nothing.
    """

    def __init__(self, session: Session, look: Look, source: str = "", before: Saved | None = None):
        self.session, self.look = session, look
        self.defaults = DEFAULT_THRESHOLDS
        self.removed: list[str] = []
        self.without_jar: list[str] = []
        self._jars: Jars | None = None
        self.told, silent = ask_members(session, list(look.uptimes), self._read)
        self.troubles = [trouble.of(member) for member, trouble in silent.items()]
        self.agreed = agreement(self.told, self.defaults, source, look.healthy, look.needed)
        former = before.state.artifacts if before else ()
        names = sorted({*self.agreed.state.names(), *former}) if self.told else ()
        questions = {name: partial(session.dialect.stored, artifact=name) for name in names}
        shown, self.unreadable = ask_each(session, self.agreed.members, questions)
        found = {name: (entry["sha1"], entry["size"]) for name, entry in shown.items() if entry}
        wanted = with_wanted_counts(self.agreed.state, look)
        self.state = replace(wanted, artifacts=found)
        self.difference = Difference()
        if before:
            on_disks = {("artifact", name) for name in self._not_uploaded(before.state)}
            left_out = before.lost | on_disks
            self.difference = difference(before.state, self.state, self.defaults, left_out)

    def changes_since_save(self) -> list[str]:
        """Say what people have changed since the state ``before`` was saved.

        A saved JAR that the cluster's repository does not show is no change: it may come from a
        disk that this task does not see, or the repository may not answer while a member is away.
        """
        found = self.difference.without_counts()
        missing = [step for step in found.missing if step.kind != "artifact"]
        return replace(found, missing=missing).sentences()

    def _not_uploaded(self, before: State) -> set[str]:
        """The saved JARs that the cluster's repository need not have: the disks have them."""
        if self.session.disks or not before.artifacts or not self.told:
            return set(before.artifacts)
        not_taken = {
            artifact
            for artifact, (_sha1, size) in before.artifacts.items()
            if size >= LARGEST_UPLOAD or artifact.endswith("-SNAPSHOT")
        }
        if Jars(self.session, self.look).places[:1] != ["local"]:
            return not_taken
        # This task cannot see the disks, so only slices that run prove that they have a JAR.
        to_start = set(before.names()) - set(self.state.names())
        return not_taken | (set(before.artifacts) - to_start)

    def find_jars(self, previous: Saved | None = None) -> None:
        """Add the JARs on the hosts' disks to the state. A host that is out of reach is left out.

        ``previous``: a saved state whose JARs need not be read again, and are not given up.
        """
        if self._jars or not self.told:
            return
        jars = self._jars = Jars(self.session, self.look)
        jars.running, jars.is_uploaded = set(), False
        known = {a: previous.state.artifacts[a] for a in previous.jars} if previous else {}
        found = dict(self.state.artifacts)
        for artifact, places in jars.checksums(jars.needed(self.state.names())).items():
            on_disks = set(places.values()) - {""}
            if artifact in found:
                continue
            if artifact in known and on_disks <= {known[artifact][0]}:
                found[artifact] = known[artifact]
            elif on_disks:
                found[artifact] = jars.on_disk(artifact)
            else:
                self.without_jar.append(artifact)
                continue
            self.unreadable.pop(artifact, None)
        self.state = replace(self.state, artifacts=found)

    def why_without_jar(self) -> str:
        """Why ``find_jars`` may have found nothing, and what helps."""
        if self.session.disks is None:
            return (
                "This task does not reach the disks of the hosts. Save again on a controller that"
                " has them in its inventory."
            )
        failed = self._jars.unreachable if self._jars else {}
        if failed:
            text = "The hosts of %s cannot be reached or read (%s). Fix that, and save again."
            return text % (", ".join(sorted(failed)), failed[min(failed)])
        return "No host has it. Copy it with aether_artifact, and save again."

    def _read(self, client: Client, endpoint: Endpoint) -> State:
        """The state that one member shows, without artifacts. Raises EndpointTrouble."""
        dialect = self.session.dialect
        view = next(view for view in self.look.answering if view.endpoint == endpoint.url)
        shown = dialect.documents(client, endpoint, sorted(view.blueprints))
        levels = dialect.state_levels(client, endpoint).items()
        listed = dialect.scheduled_tasks(client, endpoint) if view.targets else {}
        paused = frozenset(task for task, is_paused in listed.items() if is_paused)
        overrides = as_state(dialect.overrides(client, endpoint))
        pauses = paused - from_note(overrides)
        overrides.pop(STANDBY_NOTE, None)
        return State(
            tuple(_kept(d, view.minimums) for d in shown),
            dict(view.targets),
            {metric: (float(warning), float(critical)) for metric, (warning, critical) in levels},
            dialect.levels(client, endpoint),
            after_rollbacks(overrides, shown),
            pauses=pauses,
        )

    def fetch(self, files: Mapping[str, Path]) -> None:
        """Write JARs to these files: from the hosts' disks, else from the cluster's repository."""
        jars, fetched = self._jars, set[str]()
        if jars:
            same = [a for a in files if jars.on_disk(a)[0] == self.state.artifacts[a][0]]
            fetched = jars.fetch({artifact: files[artifact] for artifact in same})
        for artifact, path in files.items():
            if artifact in fetched:
                self.unreadable.pop(artifact, None)
            else:
                self.download(artifact, path)

    def download(self, artifact: str, path: Path) -> None:
        """Get a JAR from the first member that returns the right content.

        If there is none, ``unreadable`` has the last error.
        """
        session = self.session
        sha1, size = self.state.artifacts[artifact]
        most = min(size, LARGEST_DOWNLOAD)
        members = dict.fromkeys([*self.agreed.members, *self.told])
        for member in sorted(members, key=session.hanging.count):
            try:
                data = session.ask(member, session.dialect.download, artifact, most)
            except EndpointTrouble as error:
                session.hanging += [member] if error.trouble.kind == "hanging" else []
                self.unreadable[artifact] = "%s: %s" % (member, error)
                continue
            if sha1_of(data) == sha1:  # the repository has only SHA-1
                stored.write(path, data)
                self.unreadable.pop(artifact, None)
                return
            text = "%s returns other content than its repository shows"
            self.unreadable[artifact] = text % member

    def find_removed(self) -> None:
        """Note what the product has removed, although nobody wanted that."""
        present = [blueprint.id for blueprint in self.state.blueprints]
        text = (
            "Aether has removed the blueprint %s, because %s could not start on %s (%s). It is"
            " not in this state. If you need it, apply it again."
        )
        found = sorted(removed_by_product(self.session.events(), present).items())
        self.removed = [text % (i, e.artifact, e.node, e.reason) for i, e in found]

    def losses(self, files: Collection[str] = (), overrides: Collection[str] = ()) -> list[Finding]:
        if not self.told:
            return []
        # A member without a majority hides its state, except configuration overrides.
        is_ready = any(view.ready for view in self.look.answering)
        is_hidden = not (is_ready or replace(self.state, overrides={}).anything(self.defaults))
        found = list(losses(self.state, files, overrides, self.unreadable, is_hidden))
        # With all codes, because a variable has only one value in a command.
        option = f"aether_state_allow={','.join(sorted({loss.code for loss in found}))}"
        return [replace(loss, option=option) for loss in found]

    def tie(self) -> str:
        """Why it is unclear which state counts. Empty if it is clear."""
        text = (
            "Two groups of members show different states (%s, and %s). Choose the right one with a"
            f" member of it: {named('aether_state_source=ID')}."
        )
        groups = self.agreed.members, self.agreed.tied
        return text % tuple(map(", ".join, groups)) if self.agreed.tied else ""

    def sentence(self) -> str:
        if not self.told:
            causes = in_words(self.troubles or self.look.reasons)
            return f"No member answers with its state: {causes}"
        text = "%s, as shown by %s." % (summary(self.state), ", ".join(self.agreed.members))
        others = [
            "%s shows something else: %s."
            % (", ".join(other["members"]), "; ".join(other["difference"]))
            for other in self.agreed.others
        ]
        return " ".join(filter(None, [text, *others, self.tie(), *self.removed]))

    def result(self, text: str = "", **more: Any) -> Data:
        """The result of a task. ``text``: its message."""
        state = as_data(self.state)
        del state["values"]  # of overrides: a result is shown and logged
        found = self.losses()
        table = columns([HEAD, *map(self._row, self.look.ids)])
        return common_result(
            self.session,
            self.look,
            msg=text,
            state=self.session.client.cleaner.document(state) if self.told else None,
            members=list(self.agreed.members),
            others=list(self.agreed.others),
            tied=list(self.agreed.tied),
            losses=[loss.as_data() for loss in found],
            troubles=[trouble.sentence for trouble in self.troubles],
            # The last lines say which state counts.
            table=[*table, "", self.sentence(), *("- %s" % loss.sentence for loss in found)],
            **more,
        )

    def _row(self, node: str) -> tuple[str, ...]:
        member, state = self.look.members[node], self.told.get(node)
        if state is None:
            return node, "-", "cannot be read" if member.answers else "does not answer", ""
        quorum = "yes" if member.has_quorum else "no"
        if node in self.agreed.members:
            return node, quorum, "agreed", summary(state, SHOWN_PARTS)
        word = "another" if state.anything(self.defaults) else "nothing"
        return node, quorum, word, summary(state, SHOWN_PARTS)


def _kept(document: Document, minimums: Mapping[str, int]) -> Kept:
    own = [Part(a, count, minimums.get(a)) for a, count in sorted(document.slices.items())]
    return Kept(document.id, tuple(own), tuple(sorted(document.dependencies)))


# --- what cannot be restored


def losses(
    state: State,
    files: Collection[str] = (),
    overrides: Collection[str] = (),
    unreadable: Mapping[str, str] | None = None,
    is_hidden: bool = False,
) -> Iterator[Finding]:
    """Refusals for everything that a restore could not bring back.

    ``files``: ids of blueprints whose file the user gives. ``overrides``: keys whose value the user
    gives. ``unreadable``: artifact -> error. ``is_hidden``: no member shows any state or has a
    quorum.
    """
    asleep = dormant(state)
    if is_hidden:
        text = (
            "No member that answers is ready or shows any state, so the state of the cluster is"
            " unknown. If the other members can come back, start them with the playbook site."
        )
        yield Finding("nothing", text)
    for key, value in state.overrides.items():
        if value is None and key not in overrides:
            text = (
                "The API hides the value of the configuration override %s. Give it in"
                f" {named('aether_overrides')}."
            )
            yield Finding("override", text % printable(key))
    for name, artifacts in asleep.items():
        text = (
            "The cluster does not run the slices %s of the blueprint %s, so the blueprint is not"
            " saved. Delete it, or apply it again."
        )
        yield Finding("dormant", text % (", ".join(artifacts), name))
    for blueprint in state.blueprints:
        if blueprint.id not in (*asleep, *files) and not whole_file(state, blueprint):
            text = (
                "The API shows only the slices of the blueprint %s. Other settings in its file"
                f" would be lost. Give the file in {named('aether_blueprint_files')}."
            )
            yield Finding("blueprint", text % blueprint.id)
    if state.counts is None:
        text = (
            "No member shows how many instances are wanted now. A restore would use the numbers in"
            " the blueprints."
        )
        yield Finding("counts", text)
    for artifact in sorted(set(state.counts or ()) - set(state.names())):
        problem = "runs, but is in no blueprint, so it cannot be restored."
        yield about(artifact, "orphan", problem, remedy="Apply a blueprint with this slice.")
    for artifact, why in sorted((unreadable or {}).items()):
        text = "The repository has %s, but it cannot be read: %s."
        yield Finding("artifact", text % (artifact, why.rstrip(".")))


# --- to a disk


def store(
    folder: str,
    gathered: Gathered,
    files: Sequence[Blueprint] = (),
    given: Collection[str] = (),
    previous: Saved | None = None,
    **about: Any,
) -> None:
    """Write what was gathered to a folder of ``saved.writing``.

    ``files``: the blueprints that the user has given. ``given``: the same for the keys of
    configuration overrides. ``previous``: a saved state with most of the artifacts. ``about``: more
    for the manifest.
    """
    gathered.find_jars(previous)
    state, session = gathered.state, gathered.session
    new = {}
    for artifact, (sha1, _size) in sorted(state.artifacts.items()):
        path = saved.jar_in(folder, artifact)
        if previous and artifact in previous.jars and previous.state.artifacts[artifact][0] == sha1:
            os.link(previous.jars[artifact], path)  # needs no space
            gathered.unreadable.pop(artifact, None)
        else:
            new[artifact] = path
    gathered.fetch(new)
    texts, asleep = {file.id: file.text for file in files}, dormant(state)
    for blueprint in state.blueprints:
        if blueprint.id not in asleep:
            texts.setdefault(blueprint.id, whole_file(state, blueprint) or text_of(blueprint))
    hidden = {key for key, value in state.overrides.items() if value is None}
    manifest = {
        "at": utc(),
        "api": session.dialect.NAME,
        "ids": session.members,
        "endpoints": [endpoint.url for endpoint in session.endpoints],
        "members": gathered.agreed.members,
        "left_out": [*asleep, *gathered.unreadable, *sorted(hidden.difference(given))],
        "others": gathered.agreed.others,
        **about,
    }
    saved.finish(folder, manifest, state, texts)
