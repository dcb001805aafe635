# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plan of ``adopt`` knows of hosts whose nodes were installed by hand.

Such a host has ``adoption``, from _aether_adopt_check. Its unit and its folders say nothing
reliable about its node.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ...basics.findings import Finding
from ...cluster.members.host import Host
from ...host.jars.jar_folder import path_of


def as_it_runs(host: Host) -> Host:
    """With the JAR and the peer list of its process. The play copies that JAR."""
    if not (host.adoption and host.is_reached):
        return host
    state = replace(
        host.state,
        peers=host.adoption["peers"],
        release=host.adoption["release"],
        releases=[host.adoption["release"], *host.state.releases],
        removable=(),
        active=host.state.active or bool(host.adoption["process"]),
    )
    return replace(host, state=state)


def adoption_notes(hosts: Sequence[Host]) -> list[str]:
    notes = [note for host in hosts if host.adoption for note in host.adoption["notes"]]
    return list(dict.fromkeys(notes))


def lost_jars(running: Sequence[str], hosts: Sequence[Host]) -> list[Finding]:
    """Slices that run from a JAR that is gone. With further repositories, each step asks them."""
    nodes = [host.adoption for host in hosts if host.adoption]
    if not nodes or any(node["repositories"] != ["local"] for node in nodes):
        return []
    there = {path for node in nodes for path in node["jars"]}
    text = (
        "%s runs, and no host has its JAR any more, so a member that restarts would lose it. Put"
        " the JAR back as %s into the Maven repository of one node."
    )
    lost = [artifact for artifact in sorted(running) if path_of(artifact) not in there]
    return [Finding("no_artifact", text % (artifact, path_of(artifact))) for artifact in lost]
