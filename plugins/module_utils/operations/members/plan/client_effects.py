# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says what the clients notice: while members stop, and when a cluster gets TLS or API keys."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ....cluster.applications.needs import Route
from ....cluster.look import Look
from ....cluster.members.balancers import checking
from ....cluster.members.host import Host
from ....cluster.members.plan import Plan
from ...session import Session
from ...via_leader import ask
from ..step.health_checks import HealthChecks
from ..step.start import is_api_open

PARTITIONS_MOVE = "Writes to entities, streams and topics can fail while their partitions move."
SWITCHED_OFF = "Requests can fail while a member stops. To avoid that, set aether_graceful: true."
NO_KEEPERS = "Without keepers there is no /ready for load balancers. Use keepers, or hooks."

NEW_SECRET = (
    "The cluster gets a new secret, and with it a new CA and ADMIN key. Afterwards, renew them for"
    " your clients with the playbooks authority and monitoring, and remove"
    " aether_previous_cluster_secret."
)

GETS_TLS = (
    "The application's port changes to HTTPS. Get the CA's certificate with the playbook authority,"
    " and let the load balancer verify the members. In HAProxy, these are the lines:"
)
LOSES_TLS = "The application's port changes to plain HTTP. Change the load balancer to that."
SERVER = "  server {name} {socket} ssl verify required ca-file /etc/aether-ca.pem"
GETS_KEYS = "The management API will need an API key. If you have an exporter, run monitoring next."


def effect_on_clients(session: Session, plan: Plan, hosts: Sequence[Host]) -> list[str]:
    """Return lines for the plan. Empty if no member stops while slices run on the others."""
    stops = [step for step in plan.steps if step.action in ("restart", "stop")]
    running = {step.node for step in stops if step.node in step.before.running}
    stopping = [host for host in hosts if host.id in running]
    if plan.anew or not (stopping and plan.steps[0].before.ran):
        return []
    if not all(host.settings.graceful for host in stopping):
        return [SWITCHED_OFF]
    if not all(host.services.has_keeper for host in stopping):
        return ["Each member is drained before it stops.", NO_KEEPERS]
    return [
        "Each member leaves the load balancer and is drained before it stops.",
        *_about_health_checks(session, stopping),
        PARTITIONS_MOVE,
    ]


def _about_health_checks(session: Session, stopping: Sequence[Host]) -> list[str]:
    """Lines that name the load balancers, and the members that none of them checks."""
    port = stopping[0].settings.keeper_port
    records = HealthChecks(session, port).read([host.id for host in stopping])
    unchecked = [
        host.id
        for host in stopping
        if host.id in records
        and not (host.settings.has_hooks or checking({host.id: records[host.id]}))
    ]
    names = sorted(checking(records))
    lines = [f"Health checks come from {', '.join(names)}."] if names else []
    if unchecked:
        lines.append(
            f"No load balancer is seen to check GET /ready on port {port} of"
            f" {', '.join(unchecked)}, and no hook is set. Requests to a stopped member fail."
        )
    return lines


def open_routes(session: Session, look: Look) -> list[str] | None:
    """List the routes that API keys would close. None unless the cluster runs without keys."""
    if not (look.leader and is_api_open(session, look.leader)):
        return None
    return routes_needing_a_key(ask(session, session.dialect.served_routes))


def changes_for_clients(
    session: Session, look: Look, order: Plan, hosts: Sequence[Host]
) -> list[str]:
    """Return lines for a plan that forms the cluster anew."""
    starting = {step.node for step in order.steps if order.anew}
    members = [host for host in hosts if host.id in starting and host.wanted.ports]
    previous = [host for host in members if host.state.peers]
    if not previous:
        return []
    had_tls = not previous[0].state.is_plain
    lines = balancer_lines(had_tls, previous[0].wants_tls, [*map(_application_socket, members)])
    routes = open_routes(session, look) if previous[0].wanted.has_keys else None
    if routes is not None:
        lines += key_lines(routes)
    if any(host.state.secret_digest not in ("", host.wanted.secret_digest) for host in previous):
        lines.append(NEW_SECRET)
    return lines


def _application_socket(host: Host) -> tuple[str, str]:
    address = host.socket.rpartition(":")[0]
    return host.id, f"{address}:{host.wanted.ports['aether_app_http_port']}"


def routes_needing_a_key(routes: Iterable[Route]) -> list[str]:
    """List the routes that everybody may use without keys, and only callers with a key after."""
    return sorted({f"{r.method} {r.path}" for r in routes if r.users in ("unspecified", "")})


def balancer_lines(had_tls: bool, gets_tls: bool, sockets: Sequence[tuple[str, str]]) -> list[str]:
    """``sockets``: each member's name, with the address and port of its application."""
    if had_tls == gets_tls:
        return []
    if not gets_tls:
        return [LOSES_TLS]
    return [GETS_TLS, *(SERVER.format(name=name, socket=socket) for name, socket in sockets)]


def key_lines(routes: Sequence[str]) -> list[str]:
    """Describe the first keys of a cluster. ``routes``: those that will need one."""
    if not routes:
        return [GETS_KEYS, "No route of the applications will need a key."]
    heading = "These routes are not declared public, and will need a key of aether_api_keys:"
    return [GETS_KEYS, heading, *(f"  {route}" for route in routes)]
