# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses releases that the collection cannot operate, and tells upgrades from rollbacks."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import mode

from ....basics.errors import Data
from ....basics.findings import Finding, about
from ....basics.release import Release, refusal
from ....cluster.members.host import Host
from ....cluster.members.plan import Step
from ....host.jars.node_jar import is_april

LATER = (
    "Aether %s is later than the versions that this collection knows, and is operated like"
    " 1.0.0-rc4. The playbook rehearse shows whether it does what the playbooks rely on."
)
UNREADABLE_BACKUP = (
    "Aether %s cannot read the [backup] of 1.0.0-rc4, and the new cluster would accept no change."
    " Remove the section backup from aether_config for this run. Add it again afterwards, with a"
    " new path and a new remote."
)

ROLLBACK = "This is a rollback to a build that was installed earlier."
SET_JAR_BACK = "Set aether_jar back to that build, or the next upgrade undoes the rollback."


def april_builds(hosts: Sequence[Host]) -> list[Finding]:
    """Refuse any change if a host has an April node, even a stopped one, or is to get that JAR."""
    refusals = []
    for host in hosts:
        state = host.state
        if (state.active or state.peers) and is_april(state.current_jar):
            sentence = refusal("runs" if state.active else "has", Release(**state.current_jar))
        elif is_april(host.settings.wanted_jar):
            sentence = refusal("would get", Release(**host.settings.wanted_jar))
        else:
            continue
        refusals.append(about(host.id, "release", sentence, node=host.id))
    return refusals


def later_releases(hosts: Sequence[Host], steps: Sequence[Step]) -> list[str]:
    """One warning, if a node runs such a release or would start with it."""
    running, starting = _releases(hosts, steps)
    found = [Release(**data) for data in (*running.values(), *starting.values()) if data]
    names = sorted({release.name for release in found if release.is_later and release.is_operated})
    return [LATER % ", ".join(names)] if names else []


def other_releases(hosts: Sequence[Host], steps: Sequence[Step]) -> list[Finding]:
    """Judged by the JARs on the hosts, so also of nodes that do not answer.

    Such a JAR may lie on a host, as long as no node runs it or would start with it.
    """
    running, starting = _releases(hosts, steps)
    sentences: dict[str, str] = {}
    for verb, releases in (("runs", running), ("would start with", starting)):
        for node, data in releases.items():
            if data and not sentences.get(node):
                sentences[node] = refusal(verb, Release(**data))
    return [about(node, "release", text, node=node) for node, text in sentences.items() if text]


def unreadable_backups(hosts: Sequence[Host], steps: Sequence[Step]) -> list[Finding]:
    """Refuse to take a cluster with Aether's own backup from 1.0.0-rc4 to a later release."""
    _running, starting = _releases(hosts, steps)
    for host in hosts:
        present, wanted = host.state.current_jar, starting.get(host.id)
        if host.settings.has_own_backup and present and wanted:
            release = Release(**wanted)
            if release.is_later and not Release(**present).is_later:
                return [Finding("release", UNREADABLE_BACKUP % release.name)]
    return []


def _releases(hosts: Sequence[Host], steps: Sequence[Step]) -> tuple[Data, Data]:
    """For each node the fields of the release that it runs, and of the one that it starts with."""
    known = {name: data for host in hosts for name, data in host.state.jar_releases.items()}
    known.update(
        {h.settings.wanted_release: h.settings.wanted_jar for h in hosts if h.settings.wanted_jar}
    )
    running = {h.id: h.state.current_jar for h in hosts if h.state.active}
    return running, {step.node: known.get(step.start.release) for step in steps}


def is_rollback(change: str, hosts: Sequence[Host]) -> bool:
    """Tell whether the hosts have got the wanted build before the one that they run.

    A chown can change that order. So all hosts must agree, unless aether_release names the build.
    """
    is_earlier = []
    for host in hosts:
        both = (host.state.release, host.settings.wanted_release)
        builds = [name for name in host.state.releases if name in both]  # the newest first
        if len(builds) == 2:
            is_earlier.append(builds[-1] == host.settings.wanted_release)
    if change != "upgrade" or not any(is_earlier):
        return False
    return all(is_earlier) or any(host.settings.installed for host in hosts)


def rollback_notes(change: str, hosts: Sequence[Host]) -> list[str]:
    """Say that the change is a rollback, and what the user has to do after it."""
    if not is_rollback(change, hosts):
        return []
    return (
        [ROLLBACK, SET_JAR_BACK] if any(host.settings.installed for host in hosts) else [ROLLBACK]
    )


def changed_builds(steps: Sequence[Step]) -> list[tuple[str, str]]:
    """List the previous and the new build of each node that gets another one."""
    builds = [(step.before.former, step.start.release) for step in steps]
    return [
        (former, release) for former, release in builds if former and release not in ("", former)
    ]


def previous_release(change: str, hosts: Sequence[Host], steps: Sequence[Step]) -> str:
    """Name the build that an upgrade replaces. Empty for a rollback, and for other changes."""
    if change != "upgrade" or is_rollback(change, hosts):
        return ""
    replaced = [former for former, _release in changed_builds(steps)]
    return mode(replaced) if replaced else ""
