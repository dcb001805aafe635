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
from ...cluster.applications.predictions import unloadable
from ...cluster.members.refusals import unsafe_to_write
from ...host.jars.archive import UnfitJar, verify
from ...host.jars.slice_jar import read_slice
from ..session import Session, common_result
from ..via_leader import bad_input, failing_with, key_refusals, refused
from .jars import Jars, sha1_of, unlisted_members

FILE_OPTIONS = ("src",)  # a relative path may lie beside the play
ARGUMENT_SPEC = {
    **required(artifact="str", src="path"),
    **options(overwrite=False, allow_starting=False, timeout=30.0),
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``refused``, ``write_failed``, ``not_stored``,
    ``jar_disk``, ``no_member_answers``.
    """
    name, (sha1, size) = as_node_writes(params["artifact"]), _inspect_jar(params)
    look = session.look()
    jars = Jars(session, look, params["timeout"])
    known = set(jars.checksums([name])[name].values())
    others = sorted(known - {"", sha1})
    before = (others or sorted(known))[0] or None

    def result(text: str, after: str | None) -> Data:
        is_deployed = name in look.witness.targets
        about = {"artifact": name, "sha1": after, "size": size, "deployed": is_deployed}
        diff = {"before": {name: before}, "after": {name: after}}
        return common_result(session, look, msg=text, artifact=about, diff=diff)

    unfit = list(unloadable(_slices_in(Path(params["src"]))))
    if known == {sha1} and not unfit:
        return result("%s is in the repository already, with the same content." % name, sha1)
    found = [*jars.too_large(name, size), *unfit, *unlisted_members(session)]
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
