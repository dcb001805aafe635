# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses to start nodes with aether_app_access: public in a cluster that has protected routes.

It is also the module _aether_public_start, for role aether_service, which has no plan.
"""

from __future__ import annotations

from collections.abc import Sequence

from ...basics.errors import Data, Options
from ...basics.findings import Finding
from ...basics.options import required
from ...cluster.applications.needs import Route
from ...cluster.applications.open_routes import opened_by_start
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...cluster.members.plan import Step
from ...saving.choice import choose
from ...saving.host_states import HostStates
from ..applications.jars import Jars
from ..applications.predictions import read_manifests
from ..route_security import CONSENT_SPEC, served_by, to_protect
from ..session import Session, common_result
from ..via_leader import refused

ARGUMENT_SPEC = {**required(node="str"), **CONSENT_SPEC}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError (``refused``)."""
    look = session.look()
    routes = _routes(session, look) if session.slice_rules.can_open_routes() else []
    if refusals := opened_by_start(routes, [params["node"]]):
        raise refused(refusals)
    return common_result(session, look, msg="No member shows a protected route.")


def opened_by_steps(
    session: Session, look: Look, steps: Sequence[Step], hosts: Sequence[Host]
) -> list[Finding]:
    """Refuse a plan that starts a node in that mode, also if the node has it already."""
    starting = {step.node for step in steps if step.action != "stop"}
    nodes = [host.id for host in hosts if host.is_public and host.id in starting]
    return opened_by_start(_routes(session, look, hosts), nodes) if nodes else []


def _routes(session: Session, look: Look, hosts: Sequence[Host] = ()) -> Sequence[Route]:
    """Collect the routes of the slices that run, or else of those that the hosts have saved.

    The JARs count too, because the members may have forgotten a route that still answers.
    """
    slices = {artifact for view in look.answering for artifact in view.targets}
    if not look.reliable and any(host.keeps_states for host in hosts):
        saved = choose(HostStates(hosts).keepers).candidates
        slices.update(*(state.copy.slices for state in saved))
    jars = Jars(session, look)
    jars.running = set()  # any host that has a JAR will do
    for host in hosts:
        if not host.is_reached:
            jars.folders.pop(host.id, None)
    routes = served_by(session, [view.id for view in look.answering])
    for manifest in read_manifests(jars, slices).values():
        routes += manifest.routes
    return to_protect(session, routes)
