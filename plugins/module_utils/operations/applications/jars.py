# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The JARs of slices, where the members look for them (docs/product.md 10).

That is on the disks of their hosts. The cluster's own repository gets them, too, if the members ask
it first, or if the task does not reach the hosts.
"""

from __future__ import annotations

import errno
import hashlib
import os
import shutil
import tempfile
import weakref
from collections.abc import Collection, Iterable, Iterator, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import cached_property
from itertools import product
from pathlib import Path
from typing import Any

from ...basics.checksums import checksum_of
from ...basics.errors import AetherError
from ...basics.files import sync
from ...basics.findings import Finding, about
from ...basics.waiting import SOON, Polled
from ...cluster.applications.libraries import Library
from ...cluster.applications.slice_plan import SlicePlan
from ...cluster.look import Look
from ...cluster.members.refusals import not_in_inventory
from ...host.disk import Answers, OwnDisks
from ...host.jars.archive import Jar, UnfitJar, opened
from ...host.jars.jar_folder import BATCH, JarFacts, JarFolder, facts_of, path_of
from ...host.jars.slice_jar import read_dependencies, read_slice
from ..disks import Disks
from ..session import Session
from ..via_leader import able, ask, ask_members, refused, write_through
from .configured import repositories

LARGEST_UPLOAD = 10 * 2**20  # bytes; the cluster's own repository loses larger ones
LARGEST_DOWNLOAD = 64 * 2**20  # a node takes no larger request
CLUSTER = "cluster"  # a place beside the nodes


class Jars:
    """``folders``: on the hosts of all members, also of those that do not run yet.

    ``running``: members whose hosts must be reachable, unless they ask the cluster's own
    repository first.
    """

    def __init__(self, session: Session, look: Look, shown_within: float = 30.0):
        self.session, self.shown_within = session, shown_within
        self.disks: Disks = session.disks or OwnDisks({})
        self.folders: dict[str, JarFolder] = dict(self.disks.folders)
        self.running = {view.id for view in look.answering}
        self.unreachable: dict[str, str] = {}  # node -> why its host was left out
        self.surveyed: Mapping[str, Mapping[str, JarFacts]] = {}  # node -> HostState.slice_jars
        self._look = look
        self._at_hand: dict[str, Jar] = {}
        self._stored: set[str] = set()
        self._on_disks: dict[str, dict[str, JarFacts]] = {}  # by artifact, then by node
        self._uses: dict[str, tuple[tuple[str, ...], tuple[Library, ...]]] = {}

    @cached_property
    def places(self) -> list[str]:
        """Where the members look, in this order. Empty if that is unknown."""
        answering = [view.id for view in self._look.reliable or self._look.answering]
        return repositories(self.session, answering)

    @property
    def asks_cluster(self) -> bool:
        """Whether the cluster's own repository is the first place."""
        return self.places[:1] == ["builtin"]

    @cached_property
    def is_uploaded(self) -> bool:
        """Whether the cluster's own repository needs the JARs, too."""
        return self.asks_cluster or self.session.disks is None

    def needed(self, slices: Iterable[str] | None = None) -> set[str]:
        """Every JAR that a node looks for to run these slices, by default those that run now.

        Releases, new members, restarts, saved states, restores and the clean-up all ask here. A
        [shared] library that no host has is left out: a node does without it.
        """
        found = self._with_called(self._look.layout.targets if slices is None else slices)
        libraries = [library for library in self.libraries(found) if not library.is_built_in]
        known = self.checksums(library.artifact for library in libraries)
        return found.union(
            one.artifact for one in libraries if one.is_infra or any(known[one.artifact].values())
        )

    def libraries(self, slices: Iterable[str]) -> set[Library]:
        """Those that these slices use, and the slices that they call."""
        return {one for name in self._with_called(slices) for one in self._uses[name][1]}

    def _with_called(self, slices: Iterable[str]) -> set[str]:
        found, new = set[str](), set(slices)
        while new:
            self._read_uses(sorted(new.difference(self._uses)))
            found |= new
            new = {called for name in new for called in self._uses[name][0]} - found
        return found

    def _read_uses(self, slices: list[str]) -> None:
        """The hosts tell it. A JAR that none of them has is read here."""
        for name, copies in self._inspect(slices).items():
            # A damaged JAR has an empty text, which any other replaces.
            text = max((facts["dependencies"] for facts in copies.values()), default="")
            self._uses[name] = read_dependencies(text)
            if not copies:
                with suppress(UnfitJar):  # also one that is nowhere
                    manifest = read_slice(self.read(name))
                    self._uses[name] = manifest.calls, manifest.libraries

    def missing(self, nowhere: Collection[str]) -> list[Finding]:
        """The refusal for JARs that were found nowhere.

        There is none if the members may find them in a place that this task has not seen: a remote
        repository, or the disk of a host that it does not reach.
        """
        if not nowhere:
            return []
        sees_disks = {view.id for view in self._look.answering} <= set(self.folders)
        seen = {"builtin", "local"} if sees_disks else {"builtin"}
        if not self.places or not seen.issuperset(self.places):
            return []
        text = (
            "The JAR of %s is neither on the hosts nor in the cluster's repository. Deploy it with"
            " deploy, or copy it with aether_artifact."
        )
        return [Finding("no_artifact", text % ", ".join(sorted(nowhere)))]

    def provide(self, slices: Iterable[str]) -> list[Finding]:
        """Copy what these slices need to where it is missing. Returns the refusal, if any."""
        return self.missing(self.complete(self.needed(slices)))

    def checksums(self, artifacts: Iterable[str]) -> dict[str, dict[str, str]]:
        """Of each artifact: place -> SHA-1, empty where it is missing."""
        found = {}
        for name, copies in self._inspect(artifacts).items():
            found[name] = {n: copies[n]["sha1"] if n in copies else "" for n in self.folders}
            if self.is_uploaded:
                found[name][CLUSTER] = min(self._uploaded(name))
        return found

    def on_disk(self, artifact: str) -> tuple[str, int]:
        """(SHA-1, size) of the JAR that most hosts have. ("", 0) if none has one."""
        copies = self._inspect([artifact])[artifact].values()
        found = [(facts["sha1"], facts["size"]) for facts in copies]
        return max(found, key=found.count, default=("", 0))

    def _inspect(self, artifacts: Iterable[str]) -> dict[str, dict[str, JarFacts]]:
        """Artifact -> node -> the JAR on its host. The hosts are asked once for each artifact."""
        names = sorted(set(artifacts))
        new = [name for name in names if name not in self._on_disks]
        told = self._facts(new)
        for name in new:
            self._on_disks[name] = {node: jars[name] for node, jars in told.items() if name in jars}
        return {
            name: {n: facts for n, facts in self._on_disks[name].items() if n in self.folders}
            for name in names
        }

    def _facts(self, artifacts: list[str]) -> dict[str, dict[str, JarFacts]]:
        """By node, then by artifact. A host whose survey has them all needs no visit."""
        found = {}
        for node, folder in self.folders.items():
            with suppress(KeyError):
                paths = {name: folder.path + "/" + path_of(name) for name in artifacts}
                found[node] = {name: self.surveyed[node][path] for name, path in paths.items()}
        others = [node for node in self.folders if node not in found]
        return {**found, **self._ask(others, "inspect_jars", artifacts=artifacts)}

    def fetch(self, files: Mapping[str, Path]) -> set[str]:
        """Copy what ``on_disk`` describes to these new files. Returns the artifacts that came.

        Raises OSError if they cannot be written.
        """
        copies, fetched = self._inspect(files), set[str]()
        wanted = {name: self.on_disk(name)[0] for name in files}
        for node in list(self.folders):
            there = {a: on[node] for a, on in copies.items() if node in on and a not in fetched}
            same = {a: files[a] for a, facts in there.items() if facts["sha1"] == wanted[a]}
            checksums = self._fetch_from(node, same) if same else {}
            for name, file in same.items():
                if checksums.get(name) == wanted[name]:
                    fetched.add(name)
                else:
                    file.unlink(missing_ok=True)
        return fetched

    def _fetch_from(self, node: str, files: Mapping[str, Path]) -> dict[str, str]:
        """Artifact -> SHA-1 of what came. Each file is checked while the next one is on its way."""
        sizes = {name: self.on_disk(name)[1] for name in files}
        total = sum(sizes.values())
        doing = f"Fetching JARs from {node}"
        if shutil.disk_usage(files[min(files)].parent).free < total:  # no fault of the host
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        checks: dict[str, Future[str]] = {}

        def arrived(name: str) -> None:
            checks[name] = thread.submit(_sha1_on_disk, files[name])
            self._progress(doing, sum(sizes[done] for done in checks), total)

        self._progress(doing, 0, total)
        with ThreadPoolExecutor(1) as thread:
            self._values(self.disks.fetch(node, "export_jars", files, total, arrived))
        return {name: check.result() for name, check in checks.items()}

    def read(self, artifact: str) -> Jar:
        """Get a JAR from wherever it is. Empty if it is nowhere.

        One from a host is a file, which lasts as long as this object.
        """
        if artifact not in self._at_hand and self.on_disk(artifact)[0]:
            with self._temporary([artifact]) as files:
                if self.fetch(files):
                    self._at_hand.update(files)
        if artifact not in self._at_hand:
            self._at_hand[artifact] = self._download(artifact)
        return self._at_hand[artifact]

    def store_changed(self, artifact: str, jar: Jar, entry: str, old: str, new: str) -> None:
        """As ``store_all``, for a copy of a JAR with another text in one entry. Raises UnfitJar."""
        with self._temporary([artifact]) as files:
            with opened(jar) as archive:
                archive.copy_to(files[artifact], entry, old, new)
            self._copy(files)
        self._at_hand.update(files)

    def store_all(self, files: Mapping[str, Path]) -> None:
        """Put JARs wherever they are missing, or have other content. Raises AetherError.

        The cluster's own repository gets no large one, which it would lose.
        """
        self._copy(files)
        self._at_hand.update(files)
        self._stored.update(files)

    def complete(self, artifacts: Iterable[str]) -> list[str]:
        """Copy JARs to where they are missing. Returns those that are nowhere."""
        asked = self.checksums(set(artifacts) - self._stored)
        late = [artifact for artifact, known in asked.items() if not all(known.values())]
        with self._temporary(late) as files:
            for artifact in set(late) - self.fetch(files):
                jar = self.read(artifact)
                if isinstance(jar, Path):
                    files[artifact] = jar
                elif jar:
                    files[artifact].write_bytes(jar)
                else:
                    del files[artifact]
            self._copy(files)
        return [artifact for artifact in late if artifact not in files]

    def _copy(self, files: Mapping[str, Path]) -> None:
        facts = {name: facts_of(file) for name, file in files.items()}
        by_places: dict[tuple[str, ...], list[str]] = {}
        for name, known in self.checksums(files).items():
            sha1 = facts[name]["sha1"]
            late = tuple(place for place, content in known.items() if content != sha1)
            if late and (refusals := self.not_taken(name, sha1, known)):
                raise refused(refusals)
            by_places.setdefault(late, []).append(name)
        for places, names in by_places.items():
            self._send(places, {name: files[name] for name in names}, facts)
            for name in names:
                if CLUSTER in places and facts[name]["size"] < LARGEST_UPLOAD:
                    self._upload(name, files[name].read_bytes())
                self._on_disks[name] = dict.fromkeys(self.folders, facts[name])
                self._uses.pop(name, None)

    def _send(
        self, places: Collection[str], files: Mapping[str, Path], facts: Mapping[str, JarFacts]
    ) -> None:
        nodes, is_sent = [n for n in places if n in self.folders], not self.session.check_mode
        for name, node in product(files, nodes):
            path = "%s/%s" % (self.folders[node].path, path_of(name))
            why = "%s is not there, or has other content" % name
            action = {"method": "COPY", "path": path, "node": node, "why": why, "sent": is_sent}
            self.session.actions.append(action)
        if not (nodes and is_sent):
            return
        sizes = {name: facts[name]["size"] for name in files}
        left, done = list(files), 0
        while left:
            batch, size = list[str](), 0
            while left and (not batch or size + sizes[left[0]] <= BATCH):
                size += sizes[left[0]]
                batch.append(left.pop(0))
            nodes = [node for node in nodes if node in self.folders]
            self._progress("Copying JARs to " + ", ".join(nodes), done, sum(sizes.values()))
            sources = {name: files[name] for name in batch}
            checksums = {name: facts[name]["sha1"] for name in batch}
            self._values(self.disks.send(nodes, "store_jars", sources, checksums=checksums))
            done += size

    def _progress(self, doing: str, done: int, total: int) -> None:
        if total >= LARGEST_UPLOAD:
            self.session.say("%s (%d of %d MiB done)." % (doing, done >> 20, total >> 20))

    @contextmanager
    def _temporary(self, artifacts: Iterable[str]) -> Iterator[dict[str, Path]]:
        """Name a file for each. The files are deleted with this object."""
        try:
            folder = tempfile.mkdtemp(dir=self.session.folder)
            weakref.finalize(self, shutil.rmtree, folder, ignore_errors=True)
            yield {name: Path(folder, "%d.jar" % n) for n, name in enumerate(artifacts)}
        except OSError as error:
            text = "A JAR cannot be written to a temporary file where the task runs: %s"
            raise AetherError("jar_disk", text % error) from None

    def clean(self, slices: Collection[str], seconds: int, also: Collection[str]) -> None:
        """Remove other slices from the hosts, unless needed within ``seconds``, or saved."""
        needed = self.needed(slices).union(also)
        self._ask(self.folders, "clean_jars", needed=sorted(needed), seconds=seconds)

    def too_large(self, artifact: str, size: int) -> list[Finding]:
        """Refuse a JAR that the cluster's own repository needs, but would lose."""
        if not self.is_uploaded or size < LARGEST_UPLOAD:
            return []
        text = (
            "has %d MB, and the cluster's own repository takes less than 10. Set"
            " aether_repositories: [local, builtin], run rolling_restart, and then this again"
            " on a controller that reaches the hosts: the members then look on their disks"
            " first."
        )
        return [about(artifact, "too_large", text % (size >> 20))]

    def not_taken(self, artifact: str, sha1: str, known: Mapping[str, str]) -> list[Finding]:
        """Why the cluster's own repository would refuse a JAR. ``known``: its ``checksums``."""
        if CLUSTER not in known:
            return []
        if _plain(artifact).endswith("-SNAPSHOT"):
            why = "takes no SNAPSHOT"
        elif known[CLUSTER] not in ("", sha1):
            why = "has other content under this version, and cannot overwrite it"
        else:
            return []
        text = f"cannot be uploaded: the cluster's own repository {why}. Give it another version."
        return [about(artifact, "other_content", text)]

    def _ask(self, nodes: Collection[str], request: str, **arguments: Any) -> dict[str, Any]:
        return self._values(self.disks.ask(nodes, request, **arguments)) if nodes else {}

    def _values(self, answers: Answers) -> dict[str, Any]:
        """A host that is left out gets its JARs before its node starts next."""
        for node, reason in answers.errors.items():
            if node in self.running and not self.asks_cluster:
                text = "The JARs on the host of %s cannot be read or written: %s"
                raise AetherError("jar_disk", text % (node, reason), node=node)
            del self.folders[node]
            self.unreachable[node] = reason
            text = "%s gets its JARs when a playbook starts it next (%s)"
            self.session.say(text % (node, reason))
        return answers.values

    # --- the cluster's own repository, in the members' memory. It knows no classifiers.

    def _uploaded(self, artifact: str) -> set[str]:
        """The SHA-1 that the members show. Empty if the JAR is not there, or not whole."""
        session = self.session
        members = able(session)
        told, _silent = ask_members(session, members, session.dialect.stored, _plain(artifact))
        return {(told.get(member) or {}).get("sha1", "") for member in members}

    def _upload(self, artifact: str, data: bytes) -> None:
        """Upload a JAR. Another member is tried unless all members show it."""

        def poll() -> Polled:
            return self._uploaded(artifact) == {sha1_of(data)}, "not every member shows it"

        def took_effect() -> bool:
            return self.session.wait(poll, self.shown_within, longest_pause=SOON).met

        request = self.session.dialect.store(_plain(artifact), data)
        why = "%s is not in the repository, or has other content" % artifact
        write_through(self.session, request, why, took_effect, believe=False)

    def _download(self, artifact: str) -> bytes:
        with suppress(AetherError):
            if max(self._uploaded(artifact)):
                return ask(
                    self.session, self.session.dialect.download, _plain(artifact), LARGEST_DOWNLOAD
                )
        return b""


def provide_jars(session: Session, plan: SlicePlan) -> SlicePlan:
    """Copy what new slices need to hosts that lack it. Returns the plan with its remarks.

    Raises AetherError (``refused``) for a JAR that is nowhere.
    """
    new = set(plan.wanted).difference(plan.gone, session.last.layout.targets)
    jars = Jars(session, session.last)
    nowhere = jars.complete(jars.needed(new))
    if refusals := jars.missing(nowhere):
        raise refused(refusals)
    remarks = list(plan.remarks)
    if nowhere and session.check_mode:
        remarks.append(
            f"The JAR of {', '.join(nowhere)} is neither on the hosts nor in the cluster's"
            " repository. The nodes may find it elsewhere."
        )
    return replace(plan, remarks=tuple(remarks))


def unlisted_members(session: Session) -> list[Finding]:
    """Refusals to install anything: members outside the inventory would get instances, but no JARs.

    A task with the option ``endpoints`` does not take the members from the inventory.
    """
    if session.disks is None or not session.disks.is_whole_cluster:
        return []
    look = session.last
    return not_in_inventory(look, look.in_peer_lists - look.listed)


def _plain(artifact: str) -> str:
    return ":".join(artifact.split(":")[:3])


def sha1_of(jar: Jar) -> str:
    return hashlib.sha1(jar).hexdigest() if isinstance(jar, bytes) else checksum_of(jar, "sha1")


def _sha1_on_disk(file: Path) -> str:
    file.chmod(0o600)
    sync(file)
    return sha1_of(file)


def upload_through(session: Session, node: str, artifact: str, jar: Jar) -> None:
    """Put a JAR back into the memory of a node, unless it is too large. Raises EndpointTrouble."""
    size = len(jar) if isinstance(jar, bytes) else jar.stat().st_size
    if 0 < size < LARGEST_UPLOAD:
        content = jar if isinstance(jar, bytes) else jar.read_bytes()
        method, path, body = session.dialect.store(artifact, content)
        session.client.write(session.endpoint_of(node), method, path, body, lambda: False)
