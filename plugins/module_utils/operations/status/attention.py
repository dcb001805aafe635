# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists what needs attention in a cluster. cluster/remedies.py has the play that fixes it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from textwrap import TextWrapper
from typing import Any

from ...basics.causes import by_cause
from ...basics.findings import Finding, Opening, about
from ...cluster.applications.failures import Event
from ...cluster.applications.placement import given_up, not_activated, unsettled_slice
from ...cluster.applications.routes import Routing
from ...cluster.look import Look
from ...cluster.remedies import command_for, play_for
from ...cluster.report import DAY, WIDTH, short, some
from ...saving.keepers import Report
from .archives import of_archives, with_refusal

NO_REMEDY = "No playbook fixes this."
# These pass by themselves, bring their own command, or the next finding's playbook continues.
NO_DEAD_END = ("moving", "left_behind", "masked", "archive_trouble")
PASSES = "Aether usually corrects this by itself within five minutes. Run status again then."
GIVEN_UP = "If it stays so, the journals in a support bundle say why."
NO_KEEPER = (
    "No keeper answers on the host of %s. Install the keepers, and open their port for this"
    " machine."
)
NOT_SAVED = (
    "The keeper on the host of %s cannot save the state. Its journal (aether-keeper) says why. The"
    " playbook keeper renews its configuration. Correct any other cause first."
)
NOT_COPIED = (
    "The keeper on the host of %s saves the state, but cannot copy it to aether_state_copy. Its"
    " journal (aether-keeper) says why. If you create or mount the folder, restart that service."
    " If you correct the variable, run the playbook keeper."
)
NOT_RESTORED = (
    "The cluster lost its state. The keepers of %s restore it when all members are healthy,"
    " provided that most hosts have a copy. Otherwise, restore it yourself."
)
RESTART_RENEWS = "A restart gives the node a new one."
REPLACE_FILE = "Replace that file."
NEW_AUTHORITY = "It is that of the authority. Renew it, and give it to all nodes and clients."
RENEWAL_OVERDUE = 3.0  # days left; a node renews its certificate of 7 days after 2.8
# Coordinates, paths and options stay whole, so that they can be copied.
ITEM = TextWrapper(WIDTH, "- ", "  ", break_long_words=False, break_on_hyphens=False)


def flagged(code: str, problem: str, **values: object) -> Finding:
    """Make a finding. ``code``: its row in REMEDIES. ``values``: for the options of that play."""
    return Finding(code, problem, values=values)


def of_nodes(code: str, nodes: Sequence[str], text: str) -> list[Finding]:
    """One finding for all these nodes, or none without nodes."""
    return [flagged(code, text % ", ".join(nodes), nodes=",".join(nodes))] if nodes else []


def with_plays(found: Sequence[Finding], *, in_standby: bool = False) -> list[Finding]:
    """Give each finding the playbook that ends it."""
    plays = [play_for(one.code, in_standby=in_standby).format(**one.values) for one in found]
    return [replace(finding, play=play) for finding, play in zip(found, plays)]


def by_play(found: Sequence[Finding]) -> dict[str, list[Finding]]:
    """Group the causes by the play that ends them, in the order in which the plays help."""
    groups: dict[str, list[Finding]] = {}
    for cause in by_cause(found):
        groups.setdefault(cause.play, []).append(cause)
    return groups


def needs_attention(
    look: Look,
    members: Sequence[Finding],
    slices: Sequence[Finding],
    certificates: Sequence[Mapping[str, Any]],
    keepers: Mapping[str, Report] | None,
) -> list[Finding]:
    """The most urgent first. ``keepers``: what they answer, None if they were not asked."""
    invalid = {("tls", v.id) for v in look.views if v.trouble and v.trouble.has_invalid_certificate}
    members = [
        replace(entry, code="invalid_certificate") if (entry.code, entry.node) in invalid else entry
        for entry in members
    ]
    if not look.holds("majority"):  # until it is back, no member may restart
        return with_refusal(members, keepers or {})
    of_saving = [] if keepers is None else of_keepers(keepers, look)
    return [*(members or slices), *of_certificates(certificates), *of_saving]


def of_keepers(reports: Mapping[str, Report], look: Look) -> list[Finding]:
    members = [view.id for view in look.answering]
    told = {node: reports[node] for node in members if node in reports}
    behind = [i for i, r in told.items() if r.trouble or r.is_behind]
    not_copying = [node for node, report in told.items() if report.cannot_copy]
    absent = [node for node in members if node not in reports]
    code, text = "not_saved", NOT_SAVED
    if look.reliable and not any(view.evidence for view in look.reliable):
        code, text = "not_restored", NOT_RESTORED
    return [
        *of_nodes("no_keeper", absent, NO_KEEPER),
        *of_nodes(code, behind, text),
        *of_nodes("not_copied", not_copying, NOT_COPIED),
        *of_archives(reports),
    ]


def of_certificates(certificates: Sequence[Mapping[str, Any]]) -> list[Finding]:
    """``certificates``: from aether_info, each of a ``node`` or in a ``file`` here."""
    found = []
    for known in certificates:
        days, renewal = known["seconds_left"] / DAY, known.get("renewal")
        if renewal in ("DUE", "FAILED") or days < RENEWAL_OVERDUE and renewal != "BY_HAND":
            code, how = "node_certificate", RESTART_RENEWS
            if known.get("is_authority"):
                code, how = "authority_certificate", NEW_AUTHORITY
            elif "file" in known:
                code, how = "own_certificate", REPLACE_FILE
            name = known.get("file") or known["node"]
            opening = Opening("The certificate of {names}")
            found.append(about(name, code, f"ends in {days:.1f} days.", opening, remedy=how))
    return found


def of_slices(
    look: Look,
    removed: Mapping[str, Event],
    failed: Mapping[str, Event],
    saved: bool,
) -> list[Finding]:
    """What helps slices that do not run as wanted.

    ``removed``, ``failed``: blueprints that the product has removed and slices that do not start
    (failures.py). ``saved``: keepers have the previous blueprint.
    """
    found = []
    for blueprint, event in sorted(removed.items()):
        how = "Apply it again." if event.is_race else "Apply a version that starts."
        if saved:
            how = "Restore the saved one."
        text = "The cluster has removed %s with all its slices: %s does not start on %s (%s). %s"
        text %= (blueprint, event.artifact, event.node, event.reason, how)
        found.append(flagged("removed_but_saved" if saved else "removed", text))
    seen = look.layout
    for artifact, wanted in seen.targets.items():
        if finding := unsettled_slice(look, artifact):
            room = len(seen.on_duty)
            code = "moving"
            why = PASSES
            if artifact in failed and not failed[artifact].is_race:
                code = "does_not_start"
                event = failed[artifact]
                why = f"It does not start on {event.node} ({event.reason})."
                why += " Deploy a version that starts."
            elif artifact in given_up(look) or not_activated(look):
                code, why = "given_up", GIVEN_UP
            elif wanted > room:
                code = "no_room"
                why = "Each member on duty runs one at most. Add nodes, or want fewer."
            values = {"artifact": artifact, "count": room}
            found.append(replace(finding, code=code, remedy=why, values=values))
    return found


def of_routes(routing: Routing) -> list[Finding]:
    """Find what keeps requests and messages from their slices."""
    sentences_by_code = {
        "lost_routes": replace(routing, unread={}).route_problems(),
        "unread_routes": Routing(unread=routing.unread).route_problems(),
        "unsubscribed": routing.message_problems(),
    }
    return [flagged(code, text) for code, texts in sentences_by_code.items() for text in texts]


def route_lines(routing: Routing) -> list[str]:
    """Describe what costs no request now, but is not as it should be."""
    at_risk = sorted(map(short, routing.at_risk()))
    return [f"Routes at risk, known on one host only: {some(at_risk)}."] if at_risk else []


def attention_lines(found: Sequence[Finding], command: str) -> list[str]:
    """What to fix as text, with the commands. ``command``: the text before the name of a play."""
    lines = ["", "Needs attention:"] if found else []
    for play, causes in by_play(found).items():
        for cause in causes:
            lines += [*ITEM.wrap(cause.sentence), *(f"    {own}" for own in cause.commands)]
        if play:
            lines.append(f"    {command_for(play, command)}")
        elif any(cause.code not in NO_DEAD_END for cause in causes):
            lines.append(f"    {NO_REMEDY}")
    return lines
