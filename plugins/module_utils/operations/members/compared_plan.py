# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a plan does about the findings of comparison.py: it ends, names or refuses each."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ...basics.errors import Data, with_code
from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.plan import Plan
from ..session import Session
from .comparison import PLAYS, Host, compare, merged, play_for

# A node that a play starts gets its files from the inventory.
ENDED_BY_A_START = {"former_address", "former_addresses", "not_applied", "not_enabled"}
ENDED_BY_A_START |= {"other_secret", "api_open"}


def with_comparison(
    session: Session, look: Look, hosts: Sequence[Host], plan: Plan, removed: Sequence[str]
) -> tuple[Plan, Data]:
    """The plan with notes and refusals, and what it tells later tasks besides.

    That is ``copies_jars``, and in ``moved`` the members whose former address stays in a peer list.
    ``removed``: members that leave, or have left in an earlier run.
    """
    starts = {step.node: step for step in plan.steps if step.action != "stop"}
    leaving = {*removed, *(step.node for step in plan.steps)} - set(starts)
    # A member that is down or out of sync runs no slices, so it has none to lose.
    at_stake = {step.node for step in plan.steps}.intersection(look.with_state)
    found = compare(session, look, hosts, at_stake - leaving)
    wanted = {host["id"]: host["wanted_release"] for host in hosts}

    def is_refused(finding: Finding) -> bool:
        if finding.code == "not_ours":
            return plan.change != "adopt"
        if finding.code == "other_secret":
            return bool(starts) and not plan.anew and finding.node in look.with_state
        # A member that is down may start at any time, also with a drop-in.
        return finding.code == "overridden" and finding.node in starts and plan.change != "start"

    def is_ended(finding: Finding) -> bool:
        step = starts.get(finding.node or "")
        if finding.code == "other_release" and step:
            return step.release == wanted[step.node]
        is_written = step is not None and finding.code in ENDED_BY_A_START
        return is_written or finding.node in leaving or finding.code in ("not_ours", "missing_jar")

    refusals = merged(filter(is_refused, found.findings))
    left = [finding for finding in found.findings if not is_ended(finding)]
    copies = merged(f for f in found.findings if f.code == "missing_jar" and f.node not in leaving)
    notes = [finding.sentence + " This play copies it." for finding in copies]
    notes += [_note(session, finding) for finding in merged(left)]
    if at_stake:
        refusals += found.lost_jars
        if found.lost_jars:  # they may be in the previous folder
            refusals += merged(finding for finding in left if finding.code == "left_behind")
    else:
        notes += [_note(session, finding) for finding in found.lost_jars]
    story = plan.story or (("No member changes.",) if notes and not plan.steps else ())
    plan = replace(
        plan, refusals=(*refusals, *plan.refusals), notes=(*plan.notes, *notes), story=story
    )
    is_moved = any(finding.code.startswith("former_address") for finding in left)
    return plan, {"copies_jars": bool(copies), "moved": list(found.moved if is_moved else ())}


def _note(session: Session, finding: Finding) -> str:
    play = play_for(session, PLAYS.get(finding.code, ""))
    advice = "" if play in finding.sentence else " Run %s." % play
    return with_code(finding.sentence + advice, finding.code)
