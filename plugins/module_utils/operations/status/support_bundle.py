# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_support_bundle: gathers everything that the members show.

It changes nothing, and does not wait.
"""

from __future__ import annotations

from dataclasses import asdict, replace

from ...basics.errors import Data, Options
from ...basics.options import options, with_defaults
from ...cluster.applications.placement import unsettled
from ...cluster.look import Look
from ...cluster.members.host import Host, read_hosts
from ...cluster.members.planner import plan_members
from ...cluster.report import status_table
from ..members.plan import plan_info
from ..members.plan.hosts import observed, wanted
from ..members.plan.plan_checks import silent
from ..session import Session, common_result
from .document import SUBSETS, gather

ARGUMENT_SPEC: Data = {
    **options("dict", hosts=[]),
    **options("path", stopped=str, directory="~/aether-support"),
    **options(remove=[], replace="", cluster="aether"),
}


def run(params: Options, session: Session) -> Data:
    hosts = read_hosts(params["hosts"])
    session.watches = True
    look = session.look()
    document, troubles = gather(session, look, SUBSETS)
    return common_result(
        session,
        look,
        table=status_table(look),
        views={
            view.name or view.id: {
                name: sorted(value) if isinstance(value, frozenset) else value
                for name, value in asdict(view).items()
            }
            for view in look.views
        },
        document=document,
        troubles=troubles,
        steps=left_to_do(params, look, hosts),
        unsettled=unsettled(look),
    )


def left_to_do(params: Options, look: Look, hosts: list[Host]) -> list[str]:
    """The steps until the members are as the inventory says. They show how far a change came."""
    options = with_defaults(plan_info.ARGUMENT_SPEC, **params)
    options["confirmed_dead"] = [params["replace"]] if params["replace"] else []
    change = "remove" if params["remove"] else "replace" if params["replace"] else "add"
    options["change"] = change
    want = wanted(options, hosts)
    seen = observed(options, hosts)
    plan = plan_members(look, want, seen)
    if plan.done:
        plan = plan_members(look, replace(want, change="upgrade"), seen)
    if any(refusal.code == "no_majority" for refusal in plan.refusals):
        return ["First the cluster needs its majority again."]
    found = [refusal.sentence for refusal in silent(hosts, look, plan)]
    return [] if plan.done else found or plan.summary()
