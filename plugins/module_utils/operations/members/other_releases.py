# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses a plan that would touch or start a release that the collection cannot operate."""

from __future__ import annotations

from collections.abc import Sequence

from ...basics.findings import Finding
from ...basics.release import Release, refusal
from ...cluster.plan import Plan
from .hosts import Host


def other_releases(hosts: Sequence[Host], plan: Plan) -> list[Finding]:
    """Judged by the JARs on the hosts, so also of nodes that do not answer.

    Such a JAR may lie on a host, as long as no node runs it or would start with it.
    """
    on_hosts = {host["id"]: host["seen"].get("jar_releases") or {} for host in hosts}
    known = {name: data for releases in on_hosts.values() for name, data in releases.items()}
    running = {h["id"]: on_hosts[h["id"]].get("current") for h in hosts if h["seen"].get("active")}
    starting = {step.node: known.get(step.release) for step in plan.steps}
    sentences: dict[str, str] = {}
    for verb, releases in (("runs", running), ("would start with", starting)):
        for node, data in releases.items():
            if data and not sentences.get(node):
                sentences[node] = refusal("%s %s" % (node, verb), Release(**data))
    return [Finding("release", text, node=node) for node, text in sentences.items() if text]
