# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives the refusals of a plan their cause, and the advice that ``status`` has for the members.

No fixed sentence fits every situation. tests/unit/module_utils/operations/members/test_slips.py
checks that each statement is true.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ....basics.causes import in_words
from ....basics.findings import Finding
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Plan, Want
from ....cluster.members.refusals import ASK_STATUS
from ....cluster.remedies import command_for
from ...session import Session
from ...status.attention import by_play, with_plays
from ...status.member_advice import of_members
from .hosts import left_out_by_limit
from .hung_nodes import with_causes
from .identities import identity_of, misleading_codes, wrong_identities
from .old_nodes import OF_OLD_NODES, ask_former_addresses, running_elsewhere, running_twice

# What is left of these refusals beside the advice, which says the rest again.
BESIDE_ADVICE = {
    "grow": "",
    "not_in_inventory": "",
    "unreachable": "",
    "no_majority": (
        "The cluster has no healthy majority. Do not stop a member: it may have the only copy of"
        " the state."
    ),
}


def member_refusals(
    session: Session,
    look: Look,
    want: Want,
    hosts: Sequence[Host],
    order: Plan,
    refusals: Sequence[Finding],
) -> list[Finding]:
    """Return ``refusals``, with a node that is not where the inventory says in their place."""
    if mistaken := hosts_for_ids(look, want, hosts):
        return mistaken
    at_former_addresses = ask_former_addresses(session, hosts)
    stopping = [view for view in at_former_addresses if want.to_fence and view.id == want.replace]
    twice = running_twice(look, [view for view in at_former_addresses if view not in stopping])
    if not (refusals or order.steps):
        return twice
    is_refused = bool(refusals) or (not order.anew and _takes_over_a_member(look, hosts))
    causes = wrong_identities(look, hosts) if is_refused else []
    effects = misleading_codes(look, hosts)
    if not causes:
        causes = running_elsewhere(session, look, hosts, want, at_former_addresses)
        if causes:
            effects = OF_OLD_NODES
    start = session.params["command"]
    others = [_with_command(refusal, start) for refusal in refusals if refusal.code not in effects]
    return [*causes, *_with_advice(look, hosts, others, start), *twice]


def _with_command(refusal: Finding, start: str) -> Finding:
    """Add the command for the playbook that a refusal names. ``start``: of that command."""
    if not refusal.play:
        return refusal
    return replace(refusal, commands=(command_for(refusal.play, start),))


def hosts_for_ids(look: Look, want: Want, hosts: Sequence[Host]) -> list[Finding]:
    """Refuse options that name a member by its host. A new host may be named like an old id."""
    listed = {name for host in hosts for name in host.listed_names}
    installed = {host.services.installed_id for host in hosts}
    known_ids = {*look.ids, *look.absent, *listed, *installed}
    # Where the unit has another id, that of the inventory may be the mistake.
    certain = [host for host in hosts if host.host and not identity_of(host).differs]
    id_of = {host.host: host.id for host in certain if host.host not in known_ids}
    if not (listed or look.answering):  # the old ids are unknown
        return []
    options = {
        "aether_remove": want.remove,
        "aether_replace": [want.replace],
        "aether_confirm_dead": [node for node in want.gone if node not in want.remove],
    }
    refusals = []
    for variable, names in options.items():
        if mistaken := [name for name in names if name in id_of]:
            ids = ",".join(id_of.get(name, name) for name in names)
            sentence = (
                f"{variable} takes node ids, and the inventory has other ids for"
                f" {', '.join(mistaken)}. Write -e {variable}={ids}."
            )
            refusals.append(Finding("no_member", sentence))
    return refusals


def _takes_over_a_member(look: Look, hosts: Sequence[Host]) -> bool:
    """Tell whether a node would start on the host of another member, which is down as well."""
    down = {node for node in look.ids if look.answering and not look.members[node].answers}
    return any(
        host.id in down
        and host.services.installed_id in down - {host.id}
        and not host.state.foreign
        for host in hosts
    )


def _with_advice(
    look: Look, hosts: Sequence[Host], refusals: Sequence[Finding], start: str
) -> list[Finding]:
    """Give the advice once, with the last refusal that refers to ``status``."""
    asking = [refusal for refusal in refusals if refusal.remedy == ASK_STATUS]
    if not asking:
        return list(refusals)
    *earlier, last = asking
    others = [refusal for refusal in refusals if refusal not in asking]
    to_fix = _findings_of_status(look, hosts)
    if not to_fix:
        return list(refusals)
    said = {refusal.code for refusal in others}
    unsaid = [finding for finding in to_fix if finding.play or finding.code not in said]
    if not unsaid:
        return [*others, *(replace(refusal, remedy="") for refusal in asking)]
    first, *alternatives = _as_remedies(unsaid, last.code, start)
    problem = BESIDE_ADVICE.get(last.code, last.problem)
    return [
        *others,
        *(replace(refusal, remedy="") for refusal in earlier),
        replace(last, problem=problem, remedy=first.remedy, commands=first.commands),
        *alternatives,
    ]


def _findings_of_status(look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """Return what it says of the members."""
    look = with_causes(look, hosts, {})
    hosts_up = {*left_out_by_limit(hosts), *(host.id for host in hosts if host.state.current_jar)}
    return with_plays(of_members(look, hosts_up))


def _as_remedies(advised: Sequence[Finding], code: str, start: str) -> list[Finding]:
    """Make one finding with this code for each play. ``start``: of its command."""
    findings = []
    for play, causes in by_play(advised).items():
        commands = [command for cause in causes for command in cause.commands]
        commands += [command_for(play, start)] if play else []
        findings.append(Finding(code, "", remedy=in_words(causes), commands=tuple(commands)))
    return findings
