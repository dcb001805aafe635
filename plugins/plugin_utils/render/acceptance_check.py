# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks a new JAR whether it accepts the blueprints, slices and streams of a saved state.

A node answers that only in a cluster. So CheckApplications.java calls the JAR's own parsers,
confined like a scratch node.
"""

from __future__ import annotations

from base64 import encodebytes
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any, NamedTuple

from ...module_utils.api.untrusted import printable
from ...module_utils.basics.errors import Data
from ...module_utils.cluster.applications.blueprint_text import without_version
from ...module_utils.cluster.members.member_step import MemberStep
from ...module_utils.host.jars.archive import RESOURCES, UnfitJar, opened
from ...module_utils.operations.members.plan.other_releases import changed_builds
from ...module_utils.saving.saved import Saved
from ...module_utils.saving.state import dormant
from .launcher import FILES
from .node_files import NodeFiles, secret_file
from .runtimes import java_of

PROGRAM = FILES / "CheckApplications.java"
MARK = "REFUSED "  # begins each objection in its output
LONGEST = 600  # characters of an objection


class Document(NamedTuple):
    """``subject``: the blueprint or the slice that has it. ``blueprint``: an id."""

    subject: str
    blueprint: str
    file_name: str
    text: str


def checks_applications(step: MemberStep) -> bool:
    """Tell whether this is the first founder of a cluster that gets another JAR."""
    planned = step.planned
    is_first = planned.action == "form" and not planned.start.earlier
    return is_first and bool(changed_builds([planned]))


def documents_in(saved: Saved) -> Iterator[Document]:
    """Yield each blueprint as a restore sends it, its slices, and those of their resources
    that have streams.
    """
    jars, asleep = saved.jars, dormant(saved.state)
    for kept in saved.state.blueprints:
        if kept.id in asleep:
            continue
        yield Document(kept.id, kept.id, "blueprint.toml", without_version(saved.text(kept.id)))
        for artifact in sorted(kept.artifacts & jars.keys()):
            encoded = encodebytes(jars[artifact].read_bytes()).decode("ascii")
            yield Document(artifact, kept.id, "slice.base64", encoded)
            resources = ""
            with suppress(UnfitJar), opened(jars[artifact]) as archive:
                resources = archive.text(RESOURCES)
            if "streams" in resources:
                yield Document(artifact, kept.id, "resources.toml", resources)


def check_options(node: NodeFiles, documents: list[Document]) -> Data:
    """Return the options of _aether_scratch. ``node``: it gets the new JAR, or has it."""
    release = node.step.planned.start.release
    folder = f"releases/{release}" if release else "current"
    jar = f"{node['install_dir']}/{folder}/aether-node.jar"
    program = f"/check/{PROGRAM.name}"
    command = [java_of(node.variables), "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", jar, program]
    files: list[Data] = [{"path": program, "content": PROGRAM.read_text(encoding="utf-8")}]
    for number, document in enumerate(documents):
        path = f"/check/{number}/{document.file_name}"
        files.append({**secret_file(path, document.text), "group": node.group, "mode": "0640"})
        command += [document.subject, document.blueprint, path]
    check = {
        "name": "applications",
        "command": command,
        "files": files,
        "user": node["user"],
        "group": node.group,
        "properties": [],
        "folders": [],
        "port": node["management_port"],  # nothing answers there, so its end is waited for
        "probe_path": "",
        "tls": False,
    }
    return {
        "node": check,
        "service": f"{node['service_name']}-check",  # the name of the scratch node may not be free
        "timeout": node["ready_timeout"],
    }


def objections_in(outcome: Mapping[str, Any]) -> list[str]:
    """``outcome``: what _aether_scratch returned for the check."""
    lines = [line.removeprefix(MARK) for line in outcome["lines"] if line.startswith(MARK)]
    return [printable(line)[:LONGEST] for line in lines]
