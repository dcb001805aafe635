# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans a change of a simulated cluster."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)

from support.clusters.fakes import host, run


def planned(made, change, ids=None, hosts=None, **given):
    """The plan, with its refusals if there are some."""
    if hosts is None:
        hosts = [host(made, i, **({} if i in made.nodes else ABSENT)) for i in ids or made.ids]
    known = dict(change=change, hosts=hosts, on_refusal="report", ids=[h["id"] for h in hosts])
    return run(plan_info, made, **dict(known, **given))["plan"]


ABSENT = {"active": False, "enabled": False}
