# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""On which hosts of a user's play a role runs, and in which order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain, repeat

from ..ansible_compat.keywords import passes_conditions, play_keywords
from ..inventory.cluster import Inventory


def in_play_order(hosts: Sequence[str]) -> list[str]:
    """Apply the keyword ``order``, which ``ansible_play_hosts`` ignores."""
    order = play_keywords().order
    ordered = sorted(hosts) if order.endswith("sorted") else list(hosts)
    return ordered[::-1] if order.startswith("reverse") else ordered


def batches_of(inventory: Inventory) -> Iterator[list[str]]:
    """Divide the hosts of the play as the keyword ``serial`` does."""
    left = in_play_order(inventory.play_hosts())
    total = len(left)
    serial = play_keywords().serial or [total]
    for entry in chain(serial, repeat(serial[-1])):
        if not left:
            return
        size = _batch_size(str(entry), total)
        yield left[:size]
        left = left[size:]


def is_order_unknown(inventory: Inventory) -> bool:
    """Tell whether Ansible takes the batches in a random order, which it shows to no plugin."""
    return play_keywords().order == "shuffle" and len(list(batches_of(inventory))) > 1


def _batch_size(entry: str, total: int) -> int:
    if entry.endswith("%"):
        return max(1, int(int(entry[:-1]) / 100 * total))
    size = int(float(entry))
    return size if size > 0 else total


def hosts_of_role(inventory: Inventory) -> dict[str, bool]:
    """Map each host on which the role may run, in the play's order, to whether that is certain."""
    hosts = {}
    for host in in_play_order(inventory.play_hosts()):
        passes = passes_conditions(host, inventory.here)
        if passes or (passes is None and host in inventory.hosts):
            hosts[host] = bool(passes)
    return hosts


def is_first_of_role(inventory: Inventory) -> bool:
    """Tell whether no earlier host of the cluster is certain to run the role."""
    active = inventory.here["ansible_play_hosts"]
    for host, is_certain in hosts_of_role(inventory).items():
        if host == inventory.here.host:
            break
        if is_certain and host in active and host in inventory.hosts:
            return False
    return inventory.here.host in inventory.hosts
