# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_artifact: puts the JAR of a slice where the members look for it."""

from __future__ import annotations

from pathlib import Path

from ...basics.errors import Data, Options
from ...basics.findings import Finding
from ...basics.names import as_node_writes
from ...basics.options import options, required
from ...cluster.applications.blueprints import coordinate_findings
from ...cluster.applications.needs import Manifest
from ...cluster.applications.open_routes import opened_by_slices
from ...cluster.members.refusals import unsafe_to_write
from ...host.jars.archive import UnfitJar, verify
from ...host.jars.slice_jar import read_slice
from ..route_security import CONSENT_SPEC, public_members, to_protect
from ..session import Session, common_result
from ..via_leader import bad_input, failing_with, key_refusals, refused
from .jars import Jars, sha1_of, unlisted_members

FILE_OPTIONS = ("src",)  # a relative path may lie beside the play
ARGUMENT_SPEC = {
    **required(artifact="str", src="path"),
    **options(overwrite=False, allow_starting=False, timeout=30.0),
    **CONSENT_SPEC,
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``refused``, ``write_failed``, ``not_stored``,
    ``jar_disk``, ``no_member_answers``, ``cannot``.
    """
    name, (sha1, size) = as_node_writes(params["artifact"]), _inspect_jar(params)
    lack = "has no repository. Put the JAR where the nodes look for it."
    session.require(session.dialect.CAN_STORE, lack)
    look = session.look()
    jars = Jars(session, look, params["timeout"])
    known = set(jars.checksums([name])[name].values())
    others = sorted(known - {"", sha1})
    before = (others or sorted(known))[0] or None
    refusals = jars.refusals(name, size)
    # A later task that reaches the hosts copies it from the cluster's repository.
    late = " ".join(finding.sentence for finding in refusals if finding.code == "jar_disk")

    def result(text: str, after: str | None) -> Data:
        is_deployed = name in look.witness.targets
        about = {"artifact": name, "sha1": after, "size": size, "deployed": is_deployed}
        diff = {"before": {name: before}, "after": {name: after}}
        return common_result(session, look, msg=text, artifact=about, diff=diff, not_on_disks=late)

    manifests = _slices_in(Path(params["src"]))
    unloadable = session.dialect.unloadable(manifests)
    if known == {sha1} and not unloadable:
        return result("%s is in the repository already, with the same content." % name, sha1)
    found = [finding for finding in refusals if finding.code != "jar_disk"]
    found += [*unloadable, *unlisted_members(session)]
    if manifests and name in look.layout.targets:  # its next instance loads this JAR
        routes = to_protect(session, manifests[0].routes)
        found += opened_by_slices(routes, public_members(session))
    if jars.is_uploaded:
        found += unsafe_to_write(look, params["allow_starting"])
        found += key_refusals("OPERATOR", session)
    if others and not params["overwrite"]:
        text = (
            "%s is in the repository with other content (sha1 %s there, %s here). Give the new JAR"
            " another version."
        )
        found.append(Finding("other_content", text % (name, before, sha1), "overwrite: true"))
    with failing_with(lambda: result("", before)):
        if found:
            raise refused(found, sha1=before)
        jars.store_all({name: Path(params["src"])})
    verb = "would be put into the repository" if session.check_mode else "is in the repository now"
    return result("%s %s (%d bytes)." % (name, verb, size), sha1)


def _slices_in(jar: Path) -> list[Manifest]:
    """Return the manifest of a slice, and none for a library."""
    try:
        return [read_slice(jar)]
    except UnfitJar:
        return []


def _inspect_jar(params: Options) -> tuple[str, int]:
    """(SHA-1, size). Raises AetherError with everything that is wrong with the options."""
    path = Path(params["src"])
    findings = coordinate_findings(params["artifact"], "artifact")
    try:
        verify(path)
    except UnfitJar as error:
        findings.append(str(error))
    if findings:
        raise bad_input(findings)
    return sha1_of(path), path.stat().st_size
