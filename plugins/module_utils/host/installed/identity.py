# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Explains why a host has another node than the inventory says. Pure functions.

Each sentence names the harmless remedy first, and none advises to remove a member.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import dataclass

from .belonging import names_one_of

CLEAN = "ansible {} -i INVENTORY --become -m pragmatica.aether._aether_uninstall -a {}"


@dataclass(frozen=True)
class Identity:
    """Which node a host should have, and which it has."""

    host: str
    wanted: str
    socket: str  # ADDRESS:PORT in the inventory
    installed: str = ""  # empty without a node, or if the host was not reached
    peers: Sequence[str] = ()
    is_active: bool = False
    boot_id: str = ""  # equal if two names lead to one machine; a clone has its own
    own_names: Sequence[str] = ()  # OPTION=VALUE for each service or folder without its usual name
    is_visited: bool = True

    @property
    def differs(self) -> bool:
        return self.installed not in ("", self.wanted)

    @property
    def clean_command(self) -> str:
        """Without the names, the module would remove the node of another cluster on the host."""
        arguments = " ".join(["parts=keeper,node", *self.own_names])
        return CLEAN.format(self.host, shlex.quote(arguments))


def explain(own: Identity, everyone: Sequence[Identity]) -> str:
    """Say what is on a host whose identity differs, and what to do."""
    others = [other for other in everyone if other.host != own.host]
    fact = f"The node on this host has the id {own.installed}, but the inventory says {own.wanted}."
    return f"{fact} {_cause_and_remedy(own, others)}"


def _cause_and_remedy(own: Identity, others: Sequence[Identity]) -> str:
    if len(own.peers) > 1 and not names_one_of(own.peers, [other.socket for other in others]):
        return (
            "Its peer list names no other host of the inventory, so it belongs to another cluster."
            f" Correct the address of {own.host}.{_if_left_over(own)}"
        )
    original = next((other for other in others if other.wanted == own.installed), None)
    if original:
        return _of_a_members_id(own, original)
    remedy = f"A renamed host keeps its id: set aether_node_id of {own.host} to {own.installed}."
    listed = {peer.partition(":")[0] for other in others for peer in other.peers}
    is_member = own.installed in listed or any(own.socket in other.peers for other in others)
    return remedy if is_member else remedy + _if_left_over(own)


def _of_a_members_id(own: Identity, original: Identity) -> str:
    """``original``: the host to which the inventory gives the id of the installed node."""
    if original.installed == own.wanted:
        names = " and ".join(sorted([own.host, original.host]))
        return f"The addresses or ids of {names} are swapped in the inventory. Swap them back."
    if own.boot_id and own.boot_id == original.boot_id:
        return f"{own.host} and {original.host} are one machine. Correct the address of {own.host}."
    if not original.is_visited:
        return (
            f"The inventory gives that id to {original.host}. Check ansible_host and aether_node_id"
            " of both hosts. The playbook status compares all hosts."
        )
    is_there = original.installed == original.wanted
    if is_there and (original.is_active or not own.is_active):
        return (
            f"{own.host} is a copy of {original.host}, which has the member {original.wanted} and"
            f" needs no change. Clean the copy, and try again: {own.clean_command}"
        )
    return (
        f"The inventory expects {own.installed} on {original.host}, where it was not found running."
        f" Check the address and aether_node_id of both hosts. If {own.host} is a copy, stop its"
        f" services, and bring {original.host} back first."
    )


def _if_left_over(own: Identity) -> str:
    if own.is_active:
        return ""
    return f" If {own.installed} has left its cluster, clean the host: {own.clean_command}"
