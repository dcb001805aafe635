# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a plan does about the findings of comparison.py: it ends, names or refuses each."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from ....basics.errors import with_code
from ....basics.findings import ERROR, Finding
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Step, Want
from ....cluster.members.setting_changes import of_next_start
from ....cluster.remedies import play_for
from ...session import Session
from .comparison import ENDED_BY_A_START, compare, merged

ENDED_BY_ANY_PLAN = ("not_ours", "missing_jar", "keeper_disabled")


class Drift(NamedTuple):
    """``copies``: sentences about JARs that the play copies. ``remaining``: about what it leaves.

    ``applied``: sentences about the settings that the steps change.
    """

    refusals: list[Finding]
    copies: list[str]
    remaining: list[str]
    applied: list[str]


def drift(
    session: Session,
    look: Look,
    want: Want,
    hosts: Sequence[Host],
    steps: Sequence[Step],
    all_stop: bool,
) -> Drift:
    starts = {step.node: step for step in steps if step.action != "stop"}
    leaving = {*want.remove, *(step.node for step in steps)} - set(starts)
    # A member that is down or out of sync runs no slices, so it has none to lose.
    at_stake = {step.node for step in steps}.intersection(look.with_state)
    found = compare(session, look, hosts, at_stake - leaving)
    wanted = {host.id: host.settings.wanted_release for host in hosts}
    with_tls = {host.id for host in hosts if host.wants_tls}

    def is_refused(finding: Finding) -> bool:
        if finding.code == "not_ours":
            return True
        if finding.code in ("newer_release", "masked"):  # every change ends with the keepers
            return finding.node not in leaving
        if finding.code == "other_tls":  # the launchers would get URLs that do not answer
            return not all_stop
        if finding.code == "other_secret":
            return bool(starts) and not all_stop and finding.node in look.with_state
        # A member that is down may start at any time, also with a drop-in.
        return finding.code == "overridden" and finding.node in starts and want.change != "start"

    def is_ended(finding: Finding) -> bool:
        step = starts.get(finding.node or "")
        if finding.code == "other_release" and step:
            return step.start.release == wanted[step.node]
        if finding.code == "ports_turn" and step:
            return finding.node in with_tls
        is_written = step is not None and finding.code in ENDED_BY_A_START
        return is_written or finding.node in leaving or finding.code in ENDED_BY_ANY_PLAN

    refusals = merged(filter(is_refused, found.findings))
    left = [finding for finding in found.findings if not is_ended(finding)]
    lacking = merged(f for f in found.findings if f.code == "missing_jar" and f.node not in leaving)
    copies = [finding.sentence + " This playbook copies it." for finding in lacking]
    notes = [_note(finding) for finding in merged(left)]
    untouched = [host for host in hosts if host.id not in {*starts, *leaving}]
    notes += [_note(finding) for finding in merged(_not_compared(untouched))]
    unfit = merged(finding for finding in found.unfit if finding.node in starts)
    readable = merged(_readable_passwords([host for host in hosts if host.id in starts]))
    notes += [with_code(one.sentence, one.code) for one in readable]
    refusals += [one for one in unfit if one.level == ERROR]
    notes += [with_code(one.sentence, one.code) for one in unfit if one.level != ERROR]
    if at_stake:
        refusals += found.lost_jars
    else:
        notes += [_note(finding) for finding in found.lost_jars]
    applied = _applied(found.findings, [host for host in hosts if host.id in starts])
    disabled = [f for f in found.findings if f.code == "keeper_disabled" and f.node not in leaving]
    applied += [f"{finding.sentence} This playbook enables it." for finding in merged(disabled)]
    return Drift(refusals, copies, notes, applied)


def _applied(findings: Sequence[Finding], starting: Sequence[Host]) -> list[str]:
    """Name what changes on these hosts. Only a node that runs has findings about its settings."""
    changes: list[Finding] = []
    for host in starting:
        changes += [one for one in findings if (one.code, one.node) == ("not_applied", host.id)]
        state = host.state
        if host.is_compared and state.peers and not (state.active or state.foreign):
            changes += [Finding("not_applied", text, node=host.id) for text in of_next_start(host)]
    return [change.sentence for change in merged(changes)]


def _readable_passwords(starting: Sequence[Host]) -> list[Finding]:
    return [
        Finding(
            "readable_password",
            f"Aether shows {', '.join(host.wanted.readable_passwords)} to everybody who may read"
            " its management API, also with a VIEWER key. Keep such callers from the management"
            " port, or give the node no key below ADMIN.",
            node=host.id,
        )
        for host in starting
        if host.wanted.readable_passwords
    ]


def _not_compared(hosts: Sequence[Host]) -> list[Finding]:
    """Wrong variables refuse only a start of the node. They must not pass for unchanged ones."""
    return [
        Finding("configuration", f"not compared with the inventory. {error}", node=host.id)
        for host in hosts
        if host.state.active
        for error in host.problems.errors
    ]


def _note(finding: Finding) -> str:
    play = play_for(finding.code)
    if play and not finding.remedy:
        finding = replace(finding, remedy=f"Run {play}.")
    return with_code(finding.sentence, finding.code)
