# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What has to happen for a new version of an application, or why it cannot run here."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path
from zipfile import is_zipfile

from ...api.client import EndpointTrouble
from ...api.endpoints import at_port
from ...basics.errors import AetherError, Options
from ...basics.findings import Finding
from ...basics.names import base
from ...cluster.blueprints import Blueprint
from ...cluster.migrations import Schema, pending, still_migrating
from ...cluster.needs import Manifest, Resource, Route, doubts_about, newer_libraries, refusals_of
from ...cluster.slice_plan import ALLOWABLE
from ...cluster.succession import running_version, with_id
from ...host.slice_jar import UnfitJar, files_of, is_same_code, read_slice
from ..session import Session
from ..via_leader import ask, bad_input
from .build import read_build
from .change import Change
from .configured import member_settings
from .jars import Jars, sha1_of, unlisted_members
from .messages import refused
from .predictions import predict, refusals_and_warnings
from .released import read_documents
from .request import Request

PATH = re.compile(r"/[!-~]*")


def request_of(params: Options, blueprint: Blueprint) -> Request:
    """Translate the options of aether_deploy into a change of slices."""
    allowed = {code for code, option in ALLOWABLE.items() if params.get(option)}
    return Request(
        blueprint,
        allowed=frozenset({"swap", *allowed}),
        timeout=params["healthy_deadline"],
        stable_for=0.0 if params["check_path"] else params["min_healthy_time"],
        rollback_on_failure=params["auto_revert"],
        keep_file=True,
        accepts_minimum=True,
    )


class Release(Change):
    """The change to a new version of an application.

    ``name``: of the new version, which gets the id of the running one. ``jar``: that of the
    blueprint, if it came in one. ``files``: artifact -> the user's JAR; ``copies``: those that the
    hosts lack. ``running``: the version that it replaces; ``leftovers``: blueprints of others, to
    which the cluster gives no slices. ``migrations``: section of a database -> files.
    ``applications``: where members serve them.
    """

    blueprint: Blueprint

    def __init__(self, params: Options, session: Session):
        """Raises AetherError: ``bad_input``, ``refused`` with every reason at once, and others."""
        self.params = params
        try:
            blueprint, remarks = self._read_files(params, session)
            lack = "does not accept whole blueprints. Use scale_slices."
            session.require(session.dialect.CAN_APPLY, lack)
            super().__init__(request_of(params, blueprint), session, remarks)
            self.name = self.id
            self._replace_running_version()
            self.refusals = self.prepare()
            self.plan.changes += ["%s: removed, an earlier version" % i for i in self.leftovers]
            self._plan_copies()
            self.has_calls = any(manifest.calls for manifest in self.manifests)
            self._plan_libraries()
            self._look_at_needs()
            self._compare_versions()
        except UnfitJar as error:
            text = "%s, or a JAR of its slices, %s." % (params["src"], error)
            raise AetherError("bad_input", text) from error
        except EndpointTrouble as error:
            raise AetherError("no_member_answers", error.trouble.text) from error
        if self.copies or self.migrations or self.plan.changes:
            self.refusals += unlisted_members(session)
        self._refuse_or_warn()

    def _refuse_or_warn(self) -> None:
        allowed = set(self.params["allow"])
        if self.params["allow_closed_routes"]:
            allowed |= {"closed_route", "open_route"}
        refusals, warnings = refusals_and_warnings(self.refusals, allowed)
        self.remarks += warnings
        if refusals:
            raise refused(refusals)

    def _compare_versions(self) -> None:
        manifests = {manifest.artifact: manifest for manifest in self.manifests}
        findings, remarks = predict(self, self.jars, manifests, self.params["has_clients"])
        self.refusals += findings
        self.remarks += remarks

    def _read_files(self, params: Options, session: Session) -> tuple[Blueprint, list[str]]:
        """(blueprint, remarks). Raises AetherError (``bad_input``) with all that is wrong."""
        source, path, folders = Path(params["src"]), params["check_path"], params["jars"] or ()
        found = [
            "'jars' has %s, which is no directory." % f for f in folders if not Path(f).is_dir()
        ]
        self.folders = [Path(folder) for folder in folders or [source.parent]]
        if path and not PATH.fullmatch(path):
            found.append("check_path is %r. Give only the path, such as /notes/count." % path)
        if found:
            raise bad_input(found)
        build = read_build(source, self.folders, lambda: session.dialect.FLOOR)
        self.jar = build.jar
        self.files = build.files
        return build.blueprint, build.remarks

    def _replace_running_version(self) -> None:
        """Take its id. There may be several versions, but only one has the slices."""
        self.documents = read_documents(self.session)
        slices = {*self.seen.targets, *self.session.generation.members.downgraded(self.session)}
        running = running_version(self.blueprint, self.documents, slices)
        self.running, self.id = running, running.id if running else self.id
        try:
            self.blueprint = with_id(self.blueprint, self.id)
        except ValueError as error:
            raise AetherError("bad_input", str(error)) from error
        names = {base(s.artifact) for s in self.blueprint.slices}
        versions = [d for d in self.documents if base(d.id) == base(self.id) and d.id != self.id]
        if self.session.dialect.TAKES_OVER:  # those that it shows have slices that run
            versions = []
        self.leftovers = [d.id for d in versions if names & set(map(base, d.slices))]
        self.documents = [
            replace(d, slices={}) if d.id in self.leftovers else d for d in self.documents
        ]

    def _plan_copies(self) -> None:
        """Find the JARs of slices that the hosts lack, and what each slice needs."""
        self.copies, self.manifests = dict[str, Path](), list[Manifest]()
        self.jars, asked = Jars(self.session, self.look), set[str]()
        wanted = {*self.files, *(s.artifact for s in self.blueprint.slices)}
        while wanted:  # also those that they call
            self._plan_slices(wanted)
            asked |= wanted
            wanted = {called for m in self.manifests for called in m.calls} - asked

    def _plan_slices(self, wanted: set[str]) -> None:
        running = self.seen.targets
        for artifact, known in self.jars.checksums(wanted).items():
            path = self.files.get(artifact)
            jar = path or self.jars.read(artifact)
            if jar:
                self.manifests.append(read_slice(jar))
            elif artifact not in running:
                self._refuse_missing(artifact, "Build it, or name its folder in aether_jars.")
            if not path or set(known.values()) == {sha1_of(path)}:
                continue
            there = self.jars.read(artifact) if artifact in running else b""
            if not there:  # it may run, and be lost
                self.copies[artifact] = path
                self.refusals += self.jars.refusals(artifact, path.stat().st_size)
                self.refusals += self.jars.not_taken(artifact, sha1_of(path), known)
            elif not is_same_code(path, there):
                text = (
                    "%s runs with other code than its JAR in %s has, and a running slice never"
                    " loads it again. Build it with a new version, and name that in the blueprint."
                )
                self.refusals.append(Finding("changed_jar", text % (artifact, path.parent)))

    def _plan_libraries(self) -> None:
        """Find the libraries that the hosts lack. One that is there stays: nodes have it open."""
        new = [m for m in self.manifests if m.artifact not in self.seen.targets]
        for_new = {library.artifact for m in new for library in m.libraries}
        wanted = {
            one.artifact for m in self.manifests for one in m.libraries if not one.is_built_in
        }
        for artifact, known in self.jars.checksums(wanted).items():
            if any(known.values()):
                continue
            path = next(filter(is_zipfile, files_of(artifact, self.folders)), None)
            if path:
                self.copies[artifact] = path
                self.refusals += self.jars.refusals(artifact, path.stat().st_size)
            elif artifact in for_new and not self.jars.read(artifact):
                advice = "Slices need this library: add ~/.m2/repository to aether_jars."
                self._refuse_missing(artifact, advice)
        if new:
            used = self.jars.libraries(self.seen.targets)
            self.refusals += newer_libraries(new, used, not self.session.dialect.IS_TRIED)

    def _refuse_missing(self, artifact: str, advice: str) -> None:
        """Unless the members may find it elsewhere."""
        text = "%s is neither in %s nor on the hosts." % (
            artifact,
            ", ".join(map(str, self.folders)),
        )
        if self.jars.missing([artifact]):
            self.refusals.append(Finding("no_jar", "%s %s" % (text, advice)))
        else:
            self.remarks.append(text + " The nodes may find it elsewhere.")

    def _look_at_needs(self) -> None:
        """Compare what the slices need with what the members have."""
        session = self.session
        settings, troubles = member_settings(session)
        if troubles:
            raise AetherError("no_member_answers", next(iter(troubles.values())))
        self.applications = [at_port(session.endpoint_of(s.member), s.port) for s in settings]
        text = "This task cannot read aether.toml of %s, and expects the application on port %d."
        self.remarks += [text % (s.member, s.port) for s in settings if not s.is_known]
        told = ask(session, session.dialect.schemas)
        self.migrations = pending(self.jar.migrations if self.jar else {}, told)
        others = {a: d.id for d in self.documents if d.id != self.id for a in d.dependencies}
        if session.dialect.IS_TRIED:
            databases = tuple(Resource("SqlConnector", section) for section in self.migrations)
            manifests = [*self.manifests, Manifest(self.name, databases)]
            self.refusals += refusals_of(manifests, settings, self._served(), others)
        else:
            self.refusals += doubts_about(self.manifests, settings, self.migrations, others)
        self.refusals += still_migrating({n: s for n, s in told.items() if self._waits_for(n, s)})

    def _waits_for(self, section: str, schema: Schema) -> bool:
        """A failed migration only holds its own application, and this release may correct it."""
        is_held = base(schema.holds) == base(self.id) and section not in self.migrations
        return is_held or not schema.holds

    def _served(self) -> list[Route]:
        """The members may have forgotten routes of the version that runs (docs/product.md 6)."""
        replaced = filter(None, map(self.jars.read, self.plan.gone))
        routes = [route for jar in replaced for route in read_slice(jar).routes]
        return [*ask(self.session, self.session.dialect.served_routes), *routes]
