# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What do the keepers on the members' hosts say about saved states and load balancers?"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import closing
from typing import Any

from ..api.client import Answer, Client, Endpoint, EndpointTrouble
from ..api.endpoints import at_port
from ..api.routing import current_way
from ..cluster.look import Look
from ..cluster.members.balancers import Balancer, Records
from ..cluster.quorum import majority
from . import stored
from .choice import choose
from .versions import MOST, Keepers, Report, report_from

CONNECT_TIMEOUT, READ_TIMEOUT = 1.0, 2.0
FORBIDDEN = 403  # what a host gets that may not use the management port
BALANCER_FORM = {
    "name": str,
    "interval": float,
    "silent_for": float,
    "passed": bool,
    "in_a_row": int,
    "state": str,
    "is_guessed": bool,
    "has_whole_weight": bool,
}


def keepers_of(endpoints: Sequence[Endpoint], port: int) -> list[Endpoint]:
    """Keepers run on the members' hosts, and speak HTTP there."""
    return [at_port(endpoint, port, "http") for endpoint in endpoints if endpoint.name]


def ask_keepers(members: Sequence[Endpoint], port: int) -> dict[str, Report]:
    """Member -> what the keeper on its host says, without those that do not answer.

    ``members``: the endpoints of the nodes. The API key is for these, so keepers do not get it.
    """
    reports = {member: report_from(data) for member, data in _read(members, port, "/").items()}
    return {member: report for member, report in reports.items() if report}


def ask_for_balancers(members: Sequence[Endpoint], port: int) -> Records:
    """Ask each keeper for the load balancers that it has seen."""
    return {
        member: {
            entry["name"]: Balancer(**{name: entry[name] for name in BALANCER_FORM})
            for entry in data["balancers"][:MOST]
        }
        for member, data in _read(members, port, "/balancers").items()
        if stored.fits(data, {"balancers": [BALANCER_FORM]})
    }


def _read(members: Sequence[Endpoint], port: int, path: str) -> dict[str, Any]:
    """Return the document of each member's keeper that gives one.

    While no node runs, only the keepers show a controller that it has to go through the hosts.
    """
    endpoints = keepers_of(members, port)
    way = current_way()
    was_direct = way is not None and way.is_direct
    answers = _ask(endpoints, path)
    if way and was_direct and any(answer.status == FORBIDDEN for answer in answers.values()):
        way.go_through_hosts()
        answers = _ask(endpoints, path)
    return {
        member: answer.cleaner.document(answer.document)
        for member, answer in answers.items()
        if answer.status != FORBIDDEN
    }


def _ask(endpoints: Sequence[Endpoint], path: str) -> dict[str, Answer]:
    """Return the answer of each member's keeper, without those that give none."""
    if not endpoints:
        return {}
    client = Client(endpoints, connect_timeout=CONNECT_TIMEOUT, read_timeout=READ_TIMEOUT)

    def ask(endpoint: Endpoint) -> Answer | None:
        try:
            return client.read(endpoint, path, accept=(200, FORBIDDEN), retries=0)
        except EndpointTrouble:
            return None

    with closing(client):
        answers = zip(endpoints, client.ask_all(ask))
    return {str(endpoint.name): answer for endpoint, answer in answers if answer}


def is_saved(reports: Mapping[str, Report], look: Look) -> bool:
    """Whether a majority of the hosts can restore the newest state that each has saved."""
    versions = [(report.version, report.damaged) for report in reports.values()]
    readable = [
        version for version, damaged in versions if version and version.digest not in damaged
    ]
    return len(readable) >= majority(len(look.ids))


def may_stop_hung_nodes(reports: Mapping[str, Report], look: Look) -> bool:
    """Whether the state outlasts the nodes that do not answer: on other members, or on disks."""
    return look.quorate or is_saved(reports, look)


def sentence(reports: Mapping[str, Report]) -> str:
    """Say which state is saved, and where; empty without any."""
    keepers = Keepers("", tuple(reports), reports)
    newest = choose(keepers).version or choose(keepers, is_asked=True).version
    if newest is None:
        return ""
    holders = [m for m, r in reports.items() if r.version and r.version.digest == newest.digest]
    return "Saved state: version %d of %s, on %s." % (newest.number, newest.at, ", ".join(holders))
