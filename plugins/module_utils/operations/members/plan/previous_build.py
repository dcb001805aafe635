# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells an upgrade from its rollback, and names the build that a rollback would return to."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import mode

from ....cluster.members.host import Host
from ....cluster.members.plan import Step

ROLLBACK = "This is a rollback to a build that was installed earlier."
SET_JAR_BACK = "Set aether_jar back to that build, or the next upgrade undoes the rollback."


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
