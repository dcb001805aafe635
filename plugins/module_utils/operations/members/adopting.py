# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plan of ``adopt`` knows of hosts whose nodes were installed by hand.

Such a host has ``adoption``, from aether_adopt_check. Its unit and its folders say nothing reliable
about its node.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.plan import Plan
from ...host.jar_folder import path_of

Host = Mapping[str, Any]


def as_they_run(hosts: Sequence[Host]) -> list[Host]:
    """With the release and the peer list of each process. The play copies that release."""
    found: list[Host] = []
    for host in hosts:
        runs, seen = host.get("adoption"), host["seen"]
        if runs and seen:
            releases = [runs["release"], *seen["releases"]]
            seen = {
                **seen,
                "peers": runs["peers"],
                "release": runs["release"],
                "releases": releases,
            }
            seen.update(active=seen["active"] or bool(runs["process"]), removable=[])
        found.append({**host, "seen": seen})
    return found


def to_adopt(hosts: Sequence[Host]) -> list[str]:
    return [host["id"] for host in hosts if host.get("adoption")]


def for_adoption(plan: Plan, look: Look, hosts: Sequence[Host]) -> Plan:
    """With what people should know, and refused if a member would lose a slice."""
    nodes = [host["adoption"] for host in hosts if host.get("adoption")]
    notes = dict.fromkeys([*plan.notes, *(note for node in nodes for note in node["notes"])])
    running = [artifact for artifact in look.layout.targets if look.layout.active(artifact)]
    return replace(plan, notes=tuple(notes), refusals=(*plan.refusals, *lost_jars(running, nodes)))


def lost_jars(running: Sequence[str], nodes: Sequence[Mapping[str, Any]]) -> list[Finding]:
    """Slices that run from a JAR that is gone. With further repositories, each step asks them."""
    if not nodes or any(node["repositories"] != ["local"] for node in nodes):
        return []
    there = {path for node in nodes for path in node["jars"]}
    text = (
        "%s runs, and no host has its JAR any more, so a member that restarts would lose it. Put"
        " the JAR back as %s into the Maven repository of one node."
    )
    lost = [artifact for artifact in sorted(running) if path_of(artifact) not in there]
    return [Finding("no_artifact", text % (artifact, path_of(artifact))) for artifact in lost]
