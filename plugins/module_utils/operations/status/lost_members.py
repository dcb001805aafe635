# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says of members that the inventory lacks, or whose hosts are gone."""

from __future__ import annotations

from collections.abc import Sequence

from ...cluster.look import Look
from ...cluster.refusals import OUTDATED
from .attention import ToFix

GONE = "%s: the member does not run, and the inventory lacks its host."
MAY_RETURN = "If a host can come back, put it back into aether_nodes instead."
# These findings follow from a replacement that is due, and their playbooks would refuse.
BEFORE_A_REPLACEMENT = ("former_address", "former_addresses")


def outdated_inventory(running: Sequence[str]) -> ToFix:
    """``running``: members that the inventory lacks. No command is advised that removes them."""
    return ToFix("not_in_inventory", OUTDATED % ", ".join(running))


def outdated_line(look: Look) -> list[str]:
    """Build the line above the table, whose numbers leave these members out."""
    names = ", ".join(look.absent_running)
    line = f"The inventory lacks {names}, and may be outdated. Only the others were asked."
    return [line, ""] if names else []


def removal(dead: Sequence[str]) -> ToFix:
    sentence = f"{GONE % ', '.join(dead)} Remove it if that is gone for good. {MAY_RETURN}"
    return ToFix("not_removed", sentence, {"nodes": ",".join(dead)})


def replacement(dead: Sequence[str], new: Sequence[str], needs_old_ids: bool) -> ToFix:
    """Advise to replace members that the inventory lacks. ``new``: hosts that are no members."""
    sentences = [GONE % ", ".join(dead), *_successors(dead, new, needs_old_ids), MAY_RETURN]
    return _replacing(dead, " ".join(sentences))


def replacement_of_unreachable(
    dead: Sequence[str], new: Sequence[str], needs_old_ids: bool
) -> ToFix:
    """The same for members whose hosts are still in the inventory."""
    sentences = [
        f"{', '.join(dead)}: neither the member nor its host answers. If the host is gone for good,"
        " take it out of aether_nodes.",
        *_successors(dead, new, needs_old_ids),
        "Otherwise start that host.",
    ]
    return _replacing(dead, " ".join(sentences))


def replacement_on_new_hosts(members: Sequence[str], new: Sequence[str]) -> ToFix:
    """The same once the inventory gives the ids of these members to new hosts."""
    sentence = (
        f"{', '.join(members)}: the inventory has a new host for the member, and no node is"
        " installed there yet. If the old host is gone for good, replace it."
    )
    return _replacing(members, " ".join([sentence, *_added_later(new)]))


def without_effects(to_fix: Sequence[ToFix]) -> list[ToFix]:
    """Leave out what a replacement fixes, too."""
    is_due = any(entry.code == "not_replaced" for entry in to_fix)
    return [entry for entry in to_fix if not (is_due and entry.code in BEFORE_A_REPLACEMENT)]


def _replacing(dead: Sequence[str], sentence: str) -> ToFix:
    return ToFix("not_replaced", sentence, {"node": dead[0], "nodes": ",".join(dead)})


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
    return [*pairs, *lacking, *_added_later(new[len(dead) :])]


def _added_later(hosts: Sequence[str]) -> list[str]:
    names = ", ".join(hosts)
    sentence = f"Keep {names} out of aether_nodes until the replacement is done."
    return [sentence] if hosts else []
