# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says of members that the inventory lacks."""

from __future__ import annotations

from collections.abc import Sequence

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.host import FILTER_MISSING
from .attention import flagged

GONE = "%s: the member does not run, and the inventory lacks its host."
# The inventory and the peer lists differ. The playbook that ends this also renews the filters.
OTHER_MEMBERS = {
    *("not_added", "not_in_inventory", "not_removed", "not_replaced", "still_alive", "id_changed"),
    *("lost_hosts", "foreign", "wrong_id"),
}
# The code of a finding -> the codes that must be fixed first, because its playbook would refuse.
CAUSES = {
    "down": {"no_adapter"},
    "former_address": {"not_replaced"},
    "former_addresses": {"not_replaced"},
    "firewall": {*OTHER_MEMBERS, "former_addresses"},
}


def outdated_line(look: Look) -> list[str]:
    """Build the line above the table, whose numbers leave these members out."""
    names = ", ".join(look.absent_running)
    line = f"The inventory lacks {names}, and may be outdated. Only the others were asked."
    return [line, ""] if names else []


def removal(dead: Sequence[str]) -> Finding:
    sentence = f"{GONE % ', '.join(dead)} {_if_it_returns(())} Otherwise remove the member."
    return flagged("not_removed", sentence, nodes=",".join(dead))


def replacement(dead: Sequence[str], new: Sequence[str]) -> Finding:
    """Advise to replace members that the inventory lacks. ``new``: hosts that are no members."""
    sentences = [
        GONE % ", ".join(dead),
        _if_it_returns(new),
        "Otherwise replace the member.",
        *_successors(dead, new),
    ]
    return flagged("not_replaced", " ".join(sentences), node=dead[0], nodes=",".join(dead))


def without_effects(to_fix: Sequence[Finding]) -> list[Finding]:
    """Leave out each finding whose cause is shown.

    A missing packet filter leaves the ports open, so its finding stays, after all others.
    """
    shown = {entry.code for entry in to_fix}
    effects = [entry for entry in to_fix if not shown.isdisjoint(CAUSES.get(entry.code, ()))]
    open_ports = [entry for entry in effects if entry.evidence == FILTER_MISSING]
    return [*(entry for entry in to_fix if entry not in effects), *open_ports]


def _if_it_returns(new: Sequence[str]) -> str:
    without_new = f" take {', '.join(new)} out of aether_nodes," if new else ""
    return f"If a host can come back, put it back into aether_nodes,{without_new} and run site."


def _successors(dead: Sequence[str], new: Sequence[str]) -> list[str]:
    if len(dead) == 1 and not new:
        return [f"To replace {dead[0]}, first add a new host to the inventory."]
    if len(dead) == 1:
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
