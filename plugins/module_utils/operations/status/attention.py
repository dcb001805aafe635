# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists what needs attention in a cluster, and the play that fixes it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ...cluster.failures import Event
from ...cluster.look import Look
from ...cluster.placement import given_up, not_activated, unsettled
from ...cluster.report import DAY
from ...saving.keepers import Report

START, RESTART = "site", "rolling_restart"
APPLY, RELEASE = "scale_slices -e blueprint=FILE", "deploy -e blueprint=FILE"
# Code of symptoms.py -> play that fixes it. Empty: the sentence says what to do.
PLAYS = {
    "down": START,
    "hanging": START,
    "not_ready": START,
    "no_state": START,
    "no_quorum": START,
    "no_leader": RESTART,
    "dead_leader": RESTART,
    "two_leaders": RESTART,
    "split_views": RESTART,
    "lists_differ": RESTART,
    "not_on_duty": RESTART,
    "unauthorized": "",
    "tls": "",
    "not_aether": "",
    "release": "",
    "foreign": "",
    "wrong_id": "",
    "runs_twice": "",
}
WORKER = (
    "%s is a worker and no member, so it runs nothing: the cluster had as many members as core_max"
    " says. Take core_max out of aether_config, and CORE_MAX out of aether_extra_env."
)
RENEWAL_OVERDUE = 3.0  # days left; a node renews its certificate of 7 days after 2.8


class ToFix(NamedTuple):
    """``play``: the name of the play that fixes it, with its options.

    Empty: the sentence says what to do.
    """

    sentence: str
    play: str = ""


def _about(*rows: tuple[Sequence[str], str, str]) -> list[ToFix]:
    """One entry for each row with nodes: (nodes, sentence about them, play)."""
    return [ToFix(text % ", ".join(nodes), play) for nodes, text, play in rows if nodes]


def needs_attention(
    look: Look,
    slices: Sequence[ToFix],
    certificates: Sequence[Mapping[str, Any]],
    keepers: Mapping[str, Report] | None,
    workers: Sequence[str],
) -> list[ToFix]:
    """The most urgent first. ``keepers``: what they answer, None if they were not asked.

    ``workers``: nodes of the inventory that the product made workers.
    """
    found = of_members(look, workers)
    if not look.holds("majority"):  # until it is back, no member may restart
        return found
    of_saving = [] if keepers is None else of_keepers(keepers, look)
    return [*(found or slices), *of_certificates(certificates), *of_saving]


def of_members(look: Look, workers: Sequence[str]) -> list[ToFix]:
    """At most one entry for each member: the first finding, because it causes the others."""
    lists = [view.core_nodes for view in look.answering if view.core_nodes]
    new = [i for i in look.ids if any(i not in peers for peers in lists)]
    removed = sorted(frozenset().union(*lists) - look.listed)
    about_lists = _about(
        (
            [i for i in new if i not in workers],
            "%s is in the inventory, and not in every peer list. If a removal was interrupted, run"
            " remove_node again.",
            "add_node",
        ),
        (
            removed,
            "%s is in the peer lists, and not in the inventory. Put its host back into the"
            " inventory, and remove the member.",
            "remove_node -e aether_remove=%s" % ",".join(removed),
        ),
    )
    causes: dict[str | None, ToFix] = {
        node: ToFix(WORKER % node, "add_node" if node in new else START) for node in workers
    }
    for reason in look.reasons:
        of_lists = reason.code == "lists_differ" and (about_lists or workers)
        if reason.code in PLAYS and reason.node not in new and not of_lists:
            causes.setdefault(reason.node, ToFix(reason.sentence, PLAYS[reason.code]))
    if look.holds("majority"):
        return [*causes.values(), *about_lists]
    # Only members that are down count: the problems of the others result from that.
    down = [m.id for m in look.members.values() if m.id in causes and not m.answers]
    found = [causes[i] for i in down]
    found = found or [entry._replace(play=entry.play and START) for entry in causes.values()]
    can_recover = len(down) < len(look.members) and all(entry.play for entry in found)
    if can_recover and not look.quorate:  # else a new leader is elected within half a minute
        text = "If the majority is lost for good, recover what is left."
        options = " -e aether_remove=%s -e aether_remove_dead=true" % ",".join(down)
        found.append(ToFix(text, "recover" + (options if down else "")))
    return found


def of_keepers(reports: Mapping[str, Report], look: Look) -> list[ToFix]:
    members = [view.id for view in look.answering]
    told = {node: reports[node] for node in members if node in reports}
    behind = [i for i, r in told.items() if r.trouble or r.version and not r.current]
    text = (
        "The keeper on the host of %s cannot save the state. Its journal (aether-keeper) says why."
    )
    play = "keeper"
    if look.reliable and not any(view.evidence for view in look.reliable):
        text = "The cluster lost its state. The keepers of %s restore it when all are healthy."
        play = ""
    return _about(
        (
            [node for node in members if node not in reports],
            "No keeper answers on the host of %s. Install the keepers, and open their port for this"
            " machine.",
            "keeper",
        ),
        (behind, text, play),
        (
            [node for node, report in told.items() if report.short_interval],
            "The short sync interval of an urgent start is still set on %s. With it, a lost"
            " majority may cost the state. Restart the members when you can.",
            RESTART,
        ),
    )


def of_certificates(certificates: Sequence[Mapping[str, Any]]) -> list[ToFix]:
    """``certificates``: from aether_info, each of a ``node`` or in a ``file`` here."""
    found = []
    for known in certificates:
        days, renewal = known["seconds_left"] / DAY, known.get("renewal")
        if renewal in ("DUE", "FAILED") or days < RENEWAL_OVERDUE and renewal != "BY_HAND":
            text = (
                "The certificate of %s ends in %.1f days. This play renews it if the authority is"
                " your own (aether_tls_own_ca). Else put new files there first."
            )
            play = "authority" if "file" in known else RESTART
            found.append(ToFix(text % (known.get("file") or known["node"], days), play))
    return found


def of_slices(
    look: Look,
    old_entries: Sequence[str],
    removed: Mapping[str, Event],
    failed: Mapping[str, Event],
    saved: bool,
) -> list[ToFix]:
    """What helps slices that do not run as wanted.

    ``old_entries``: of entries.py. They only matter for a slice that lacks an instance.
    ``removed``, ``failed``: blueprints that the product has removed and slices that do not start
    (failures.py). ``saved``: keepers have the former blueprint.
    """
    found = []
    for blueprint, event in sorted(removed.items()):
        how = "Apply it again." if event.is_race else "Apply a version that starts."
        how = "The keepers apply the saved one again." if saved else how
        text = "The cluster has removed %s with all its slices: %s does not start on %s (%s). %s"
        text %= (blueprint, event.artifact, event.node, event.reason, how)
        found.append(ToFix(text, "restore_state" if saved else APPLY))
    seen = look.layout
    for artifact, wanted in seen.targets.items():
        old = [note for note in old_entries if " %s " % artifact in note]
        for sentence in unsettled(look, [artifact])[:1]:
            play, why, room = "", "Look again in a minute.", len(seen.on_duty)
            if artifact in failed and not failed[artifact].is_race:
                event, play = failed[artifact], APPLY
                why = "It does not start on %s (%s)." % (event.node, event.reason)
            elif artifact in given_up(look) or not_activated(look):
                play, why = START, "The cluster does not fix this by itself."
            elif wanted > room:
                play = "scale_slices -e artifact=%s -e instances=%d" % (artifact, room)
                why = "Each member on duty runs one at most. Add nodes, or want fewer."
            found.append(ToFix(" ".join([sentence, *old, why]), play))
    return found


def attention_lines(found: Sequence[ToFix], command: str) -> list[str]:
    """What to fix as text, with the command for it.

    ``command``: the text before the name of a play.
    """
    lines = ["", "Needs attention:"] if found else []
    for play in dict.fromkeys(entry.play for entry in found):
        lines += ["- " + entry.sentence for entry in found if entry.play == play]
        lines += ["    %s pragmatica.aether.%s" % (command, play)] if play else []
    return lines
