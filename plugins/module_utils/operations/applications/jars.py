# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The JARs of slices, where the members look for them (docs/product.md 6).

That is on the disks of their hosts. A cluster that an earlier release has formed asks its own
repository first, so it gets them there, too, until its members have restarted.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from functools import cached_property
from pathlib import Path

from ...api.client import EndpointTrouble
from ...basics.errors import AetherError
from ...basics.findings import Finding
from ...basics.waiting import SOON, Polled
from ...cluster.libraries import Library
from ...cluster.look import Look
from ...cluster.refusals import found as refusals_for
from ...host.jar_folder import JarFolder, checksums_in, dependencies_in, path_of
from ...host.slice_jar import UnfitJar, read_dependencies, read_slice
from ..session import Session
from ..through import able, ask, ask_members, refused, write_through

LARGEST_UPLOAD = 10 * 2**20  # bytes; the cluster's own repository loses larger ones
LARGEST_DOWNLOAD = 512 * 2**20
READ_WITHIN = 300.0  # seconds for a JAR from a host, which may be large and far away
CLUSTER = "cluster"  # a place beside the nodes


class Jars:
    """``folders``: on the hosts of all members, also of those that do not run yet.

    ``running``: members whose hosts must be reachable, unless they ask the cluster's own
    repository first.
    """

    def __init__(self, session: Session, look: Look, shown_within: float = 30.0):
        self.session, self.shown_within = session, shown_within
        self.folders: dict[str, JarFolder] = dict(session.disks.folders if session.disks else {})
        self.running = {view.id for view in look.answering}
        self._look = look
        self._read: dict[str, bytes] = {}
        self._stored: set[str] = set()  # the hosts are not asked for these again
        self._uses: dict[str, tuple[tuple[str, ...], tuple[Library, ...]]] = {}

    @cached_property
    def places(self) -> list[str]:
        """Where the members look, in this order. Empty if they do not show it."""
        answering = [view.id for view in self._look.reliable or self._look.answering]
        return list(ask(self.session, self.session.dialect.repositories, members=answering))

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

    def call_others(self, slices: Iterable[str]) -> bool:
        """Whether one of these slices calls another slice."""
        return any(self._uses[name][0] for name in self._with_called(slices))

    def _with_called(self, slices: Iterable[str]) -> set[str]:
        found, new = set[str](), set(slices)
        while new:
            self._read_uses(sorted(new.difference(self._uses)))
            found |= new
            new = {called for name in new for called in self._uses[name][0]} - found
        return found

    def _read_uses(self, slices: list[str]) -> None:
        """The hosts tell it. A JAR that is at hand, or that none of them tells of, is read here."""
        asked = [name for name in slices if name not in self._stored]
        scripts = {node: f.dependencies(asked) for node, f in self.folders.items() if asked}
        outputs = self._run(scripts).values()
        texts = [entry for output in outputs for entry in dependencies_in(output).items()]
        told = dict(sorted(texts))  # a damaged JAR has an empty text, which any other replaces
        for name in slices:
            self._uses[name] = read_dependencies(told.get(path_of(name), ""))
            if path_of(name) not in told:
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
            "The JAR of %s is neither on the hosts nor in the cluster's repository. Release it with"
            " deploy, or copy it with aether_artifact."
        )
        return [Finding("no_artifact", text % ", ".join(sorted(nowhere)))]

    def provide(self, slices: Iterable[str] | None = None) -> list[Finding]:
        """Copy what these slices need to where it is missing. Returns the refusal, if any."""
        return self.missing(self.complete(self.needed(slices)))

    def checksums(self, artifacts: Iterable[str]) -> dict[str, dict[str, str]]:
        """Of each artifact: place -> SHA-1, empty where it is missing."""
        names = sorted(set(artifacts))
        found: dict[str, dict[str, str]] = {name: {} for name in names}
        asked = self.folders.items() if names else ()
        for node, output in self._run({n: f.checksums(names) for n, f in asked}).items():
            lines = checksums_in(output)
            for name in names:
                found[name][node] = lines.get(path_of(name), "")
        for name in names if self.is_uploaded else ():
            found[name][CLUSTER] = min(self._uploaded(name))
        return found

    def read(self, artifact: str) -> bytes:
        """From wherever it is. Empty if it is nowhere."""
        if artifact not in self._read:
            data, known = b"", self.checksums([artifact])[artifact]
            for node in list(self.folders):
                if known[node] and not data:
                    script = {node: self.folders[node].read(artifact)}
                    found = self._run(script, patience=READ_WITHIN).get(node, b"")
                    data = found if sha1_of(found) == known[node] else b""
            self._read[artifact] = data or self._download(artifact)
        return self._read[artifact]

    def store(self, artifact: str, data: bytes) -> None:
        """Put a JAR wherever it is missing, or has other content. Raises AetherError.

        The cluster's own repository gets no large one, which it would lose.
        """
        sha1, is_sent = sha1_of(data), not self.session.check_mode
        known = self.checksums([artifact])[artifact]
        if self.not_taken(artifact, sha1, known):
            raise refused(self.not_taken(artifact, sha1, known))
        late = [place for place, content in known.items() if content != sha1]
        nodes = [place for place in late if place != CLUSTER]
        for node in nodes:
            path = "%s/%s" % (self.folders[node].path, path_of(artifact))
            why = "%s is not there, or has other content" % artifact
            action = {"method": "COPY", "path": path, "node": node, "why": why, "sent": is_sent}
            self.session.actions.append(action)
        if is_sent:
            self._run({node: self.folders[node].store(artifact, sha1) for node in nodes}, data)
        if CLUSTER in late and len(data) < LARGEST_UPLOAD:
            self._upload(artifact, data)
        self._read[artifact] = data
        self._uses.pop(artifact, None)

    def store_all(self, files: Mapping[str, Path]) -> None:
        """As ``store``, for artifact -> file. The hosts are asked once if they have them all."""
        for artifact, known in self.checksums(files).items():
            data = files[artifact].read_bytes()
            if set(known.values()) != {sha1_of(data)}:
                self.store(artifact, data)
            self._read[artifact] = data
            self._stored.add(artifact)

    def complete(self, artifacts: Iterable[str]) -> list[str]:
        """Copy JARs to where they are missing. Returns those that are nowhere."""
        asked = self.checksums(set(artifacts) - self._stored)
        late = [artifact for artifact, known in asked.items() if not all(known.values())]
        found = {artifact: self.read(artifact) for artifact in late}
        for artifact, data in found.items():
            if data:
                self.store(artifact, data)
        return [artifact for artifact, data in found.items() if not data]

    def clean(self, slices: Collection[str], seconds: int, also: Collection[str] = ()) -> None:
        """Remove other slices from the hosts, unless needed within ``seconds``, or saved."""
        needed = self.needed(slices).union(also)
        self._run({node: folder.clean(needed, seconds) for node, folder in self.folders.items()})

    def refusals(self, artifact: str, size: int) -> list[Finding]:
        """Why a JAR cannot get to where the members look for it."""
        found = list[Finding]()
        if self.session.disks is None and not self.asks_cluster:
            text = (
                "This task does not reach the disks of the hosts, where the members look for JARs:"
                " it runs on another host (aether_via, delegate_to, async), or its endpoints are"
                " not in the inventory. Run it on a controller that reaches the hosts. Or set"
                " aether_repositories: [builtin, local], and run rolling_restart."
            )
            found.append(Finding("jar_disk", text))
        if self.is_uploaded and size >= LARGEST_UPLOAD:
            text = (
                "%s has %d MB, and the cluster's own repository takes less than 10. Set"
                " aether_repositories: [local, builtin], run rolling_restart, and then this again"
                " on a controller that reaches the hosts: the members then look on their disks"
                " first."
            )
            found.append(Finding("too_large", text % (artifact, size >> 20)))
        return found

    def not_taken(self, artifact: str, sha1: str, known: Mapping[str, str]) -> list[Finding]:
        """Why the cluster's own repository would refuse a JAR. ``known``: its ``checksums``."""
        if CLUSTER not in known or self.session.dialect.CAN_OVERWRITE:
            return []
        if _plain(artifact).endswith("-SNAPSHOT"):
            why = "takes no SNAPSHOT"
        elif known[CLUSTER] not in ("", sha1):
            why = "has other content under this version, and cannot overwrite it"
        else:
            return []
        text = "%s cannot be uploaded: the cluster's own repository %s. Give it another version."
        return [Finding("other_content", text % (artifact, why))]

    def _run(
        self, scripts: Mapping[str, str], data: bytes = b"", **patience: float
    ) -> dict[str, bytes]:
        """The outputs. A host that is left out gets its JARs before its node starts next."""
        found = {}
        done = self.session.disks.run(scripts, data, **patience) if scripts else {}
        for node, (code, output) in done.items():
            if code == 0:
                found[node] = output
                continue
            reason = output.decode("utf-8", "replace").strip()
            if node in self.running and not self.asks_cluster:
                text = "The JARs on the host of %s cannot be read or written: %s"
                raise AetherError("jar_disk", text % (node, reason), node=node)
            del self.folders[node]
            text = "%s gets its JARs when a play starts it next (%s)"
            self.session.say(text % (node, reason))
        return found

    # --- the cluster's own repository, in the members' memory. It knows no classifiers.

    def _uploaded(self, artifact: str) -> set[str]:
        """The SHA-1 that the members show. Empty if the JAR is not there, or not whole."""
        session = self.session
        members = able(session)
        told, _silent = ask_members(session, members, session.dialect.stored, _plain(artifact))
        return {(told.get(member) or {}).get("sha1", "") for member in members}

    def _upload(self, artifact: str, data: bytes) -> None:
        """After a failed upload, a member only pretends to store the same JAR (docs/product.md 6).

        So another one is tried unless all members show it.
        """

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


def unlisted_members(session: Session) -> list[Finding]:
    """Refusals to install anything: members outside the inventory would get instances, but no JARs.

    A task with the option ``endpoints`` does not take the members from the inventory.
    """
    if session.disks is None or not session.disks.is_whole_cluster:
        return []
    look = session.last
    in_lists = set[str]().union(*look.peer_lists.values()) - look.listed
    connected = set[str]().union(*(view.peers for view in look.answering))
    strangers = connected.difference(look.ids, in_lists)
    return refusals_for(not_in_inventory=sorted(in_lists), connected_stranger=sorted(strangers))


def _plain(artifact: str) -> str:
    return ":".join(artifact.split(":")[:3])


def sha1_of(data: bytes) -> str:
    return hashlib.sha1(data).hexdigest()


def upload_again(session: Session, node: str) -> None:
    """After the start of a node, if the members ask the cluster's own repository first.

    It has lost its part of that, and would wait for it for minutes, although the JAR is on its disk
    (docs/product.md 6). An error is only said: the node then takes longer.
    """
    if not session.dialect.CAN_STORE:
        return
    try:
        jars = Jars(session, session.last)
        if jars.asks_cluster:
            for artifact in sorted(jars.needed()):
                upload_through(session, node, artifact, jars.read(artifact))
    except (AetherError, EndpointTrouble) as error:
        session.say("%s has not got every JAR back in its memory: %s" % (node, error))


def upload_through(session: Session, node: str, artifact: str, data: bytes) -> None:
    """Put a JAR back into the memory of a node, unless it is too large. Raises EndpointTrouble."""
    if 0 < len(data) < LARGEST_UPLOAD:
        method, path, body = session.dialect.store(artifact, data)
        session.client.write(session.endpoint_of(node), method, path, body, lambda: False)
