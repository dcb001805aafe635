# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says of members that the inventory lacks, or whose hosts are gone."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.host import FILTER_MISSING
from ...cluster.members.refusals import OUTDATED
from ...cluster.remedies import play_for
from .attention import flagged

GONE = "%s: the member does not run, and the inventory lacks its host."
SILENT = "%s: neither the member nor its host answers."
ON_NEW_HOSTS = (
    "%s: the inventory has a new host for the member, and no node is installed there yet. Make sure"
    " that the old node never starts again: its host is gone for good, or you have run 'systemctl"
    " disable --now aether aether-keeper' there."
)
# The inventory and the peer lists differ. The playbook that ends this also renews the filters.
OTHER_MEMBERS = {
    *("not_added", "not_in_inventory", "not_removed", "not_replaced", "still_alive", "id_changed"),
    *("outdated_node", "lost_hosts", "lost_members", "lost_for_good", "foreign", "wrong_id"),
}
# The code of a finding -> the codes that must be fixed first, because its playbook would refuse.
CAUSES = {
    "down": {"no_adapter"},
    "former_address": {"not_replaced"},
    "former_addresses": {"not_replaced"},
    "firewall": {*OTHER_MEMBERS, "former_addresses"},
}


def outdated_inventory(running: Sequence[str]) -> Finding:
    """``running``: members that the inventory lacks. No command is advised that removes them."""
    return flagged("not_in_inventory", OUTDATED % ", ".join(running))


def outdated_line(look: Look) -> list[str]:
    """Build the line above the table, whose numbers leave these members out."""
    names = ", ".join(look.absent_running)
    line = f"The inventory lacks {names}, and may be outdated. Only the others were asked."
    return [line, ""] if names else []


def removal(dead: Sequence[str]) -> Finding:
    sentence = f"{GONE % ', '.join(dead)} {_if_it_returns(())} Otherwise remove the member."
    return flagged("not_removed", sentence, nodes=",".join(dead))


def replacement(
    dead: Sequence[str], new: Sequence[str], needs_old_ids: bool, running: Collection[str] = ()
) -> Finding:
    """Advise to replace members that the inventory lacks.

    ``new``: hosts that are no members. Those that are ``running`` are joining, and must stay.
    """
    sentences = [
        GONE % ", ".join(dead),
        _if_it_returns([host for host in new if host not in running]),
        "Otherwise replace the member.",
        *_successors(dead, new, needs_old_ids),
    ]
    return _replacing(dead, " ".join(sentences))


def replacement_of_unreachable(
    dead: Sequence[str], new: Sequence[str], needs_old_ids: bool
) -> Finding:
    """The same for members whose hosts are still in the inventory."""
    sentences = [
        SILENT % ", ".join(dead),
        "If the host can come back, start it, and run status again.",
        "Otherwise take it out of aether_nodes.",
        *_successors(dead, new, needs_old_ids),
    ]
    return _replacing(dead, " ".join(sentences))


def start_of_unreachable(members: Sequence[str], has_majority: bool) -> Finding:
    """Advise on such members while the inventory has no host to take their place."""
    names = ", ".join(members)
    if not has_majority:
        return flagged("down", f"{SILENT % names} If a host can come back, start it.")
    command = play_for("not_replaced").format(**_replacing(members, "").values)
    sentence = (
        f"{SILENT % names} If the host is gone for good, give {names} a new host in the inventory,"
        f" under the same name, and run {command}. Otherwise start that host."
    )
    return flagged("down", sentence)


def replacement_on_new_hosts(members: Sequence[str], new: Sequence[str]) -> Finding:
    """The same once the inventory gives the ids of these members to new hosts."""
    sentence = ON_NEW_HOSTS % ", ".join(members)
    return _replacing(members, " ".join([sentence, *added_later(new)]))


def without_effects(to_fix: Sequence[Finding]) -> list[Finding]:
    """Leave out each finding whose cause is shown.

    A missing packet filter leaves the ports open, so its finding stays, after all others.
    """
    shown = {entry.code for entry in to_fix}
    effects = [entry for entry in to_fix if not shown.isdisjoint(CAUSES.get(entry.code, ()))]
    open_ports = [entry for entry in effects if entry.evidence == FILTER_MISSING]
    return [*(entry for entry in to_fix if entry not in effects), *open_ports]


def _replacing(dead: Sequence[str], sentence: str) -> Finding:
    return flagged("not_replaced", sentence, node=dead[0], nodes=",".join(dead))


def _if_it_returns(new: Sequence[str]) -> str:
    without_new = f" take {', '.join(new)} out of aether_nodes," if new else ""
    return f"If a host can come back, put it back into aether_nodes,{without_new} and run site."


def _successors(dead: Sequence[str], new: Sequence[str], needs_old_ids: bool) -> list[str]:
    if not needs_old_ids:
        return [f"{', '.join(new)} is new and can replace it, without aether_node_id."]
    pairs = [
        f"{host} is new and can replace {member}: first give it 'aether_node_id: {member}' in the"
        " inventory."
        for member, host in zip(dead, new)
    ]
    lacking = [
        f"To replace {member}, first add a host with 'aether_node_id: {member}' to the inventory."
        for member in dead[len(new) :]
    ]
    return [*pairs, *lacking, *added_later(new[len(dead) :])]


def added_later(hosts: Sequence[str]) -> list[str]:
    names = ", ".join(hosts)
    sentence = f"Keep {names} out of aether_nodes until the replacement is done."
    return [sentence] if hosts else []
