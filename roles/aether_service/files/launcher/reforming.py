# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Forms the cluster again after all its nodes have halted, if every keeper agrees.

The first member begins, and the next two follow it with the same number in their ids. The first
then opens the seats of the others. The keepers restore the state.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress

from aether.cluster.members.ids import fresh_number, id_of, name_in, number_of
from aether.cluster.members.launch_rules import (
    FOUNDERS,
    Launch,
    Report,
    Wait,
    agreed_leader,
    founding,
)
from aether.host.installed.launcher_files import Listed, sockets_of

from .members import NO_ANSWER, Members

JUMP = 1000  # the first member does not know which numbers the other hosts have used
COMPLETE_WITHIN = 900.0  # seconds
PAUSE = 2.0
HALTED = "the cluster has halted, and does not form again by itself. Run status"


def reforming(
    name: str,
    sockets: Mapping[str, str],
    reports: Collection[Report],
    used: Collection[str],
    keepers_agree: Callable[[], bool],
) -> Launch:
    """Return the start of a founder. ``reports``: none of them is in a cluster. Raises Wait."""
    founders = list(sockets)[:FOUNDERS]
    if name not in founders:
        raise Wait("no cluster runs")
    if name == founders[0]:
        if reports or not keepers_agree():
            raise Wait(HALTED)
        return founding(name, sockets, (fresh_number(used, ()) // JUMP + 1) * JUMP)
    for report in reports:
        number = number_of(report.id)
        is_begun = name_in(report.id) == founders[0] and number % JUMP == 0
        if is_begun and id_of(name, number) not in used:
            return founding(name, sockets, number)
    raise Wait(HALTED)


def complete_cluster(name: str, members: Members, listed: Sequence[Listed]) -> None:
    """On the first member: switch auto-heal off, and grow by two until all have their seats."""
    names = list(sockets_of(listed))
    if name != names[0]:
        return
    deadline = time.monotonic() + COMPLETE_WITHIN
    while time.monotonic() < deadline:
        with suppress(Wait, *NO_ANSWER):
            if _grow(members, agreed_leader(members.reports(listed)), len(names)):
                return
        time.sleep(PAUSE)


def _grow(members: Members, leader: Report, size: int) -> bool:
    """Open the next two seats if the others are taken. Tell whether no more are needed."""
    config = members.ask(leader.id, "/api/v1/cluster/config")
    seats = len(leader.voters)
    if config["coreCount"] != seats:
        return False
    members.ask(leader.id, "/api/v1/cluster/topology/auto-heal/disable", {})
    if seats + 2 > size:
        return True
    scale = {"role": "core", "count": seats + 2, "expectedVersion": config["configVersion"]}
    members.ask(leader.id, "/api/v1/cluster/scale", scale)
    return False
