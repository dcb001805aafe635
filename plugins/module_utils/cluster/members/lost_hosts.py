# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How to form a cluster anew although the hosts of some members do not answer."""

from __future__ import annotations

from collections.abc import Sequence

from .launch_rules import SIZES

IS_DOWN = (
    "The cluster is down, and the host of {names} does not answer. A new cluster needs at least"
    " three hosts, and all of them must be up. If that host can come back, start it, and run site."
)
STOPS_ALL = (
    "The host of {names} does not answer, and this change forms a new cluster, which needs all of"
    " its hosts. If that host can come back, start it first."
)


def way_without(lost: Sequence[str], others: int, is_down: bool) -> str:
    """Write the sentences before the command that leaves these members out.

    ``others``: the number of hosts that are left.
    """
    names = ", ".join(lost)
    problem = (IS_DOWN if is_down else STOPS_ALL).format(names=names)
    command = "run this command" if is_down else "run this command with your other options"
    return f"{problem} To go on without {names}, {_fit_size(others)}{command}."


def _fit_size(hosts: int) -> str:
    """Say how to get a number of hosts with which a cluster forms. Empty if this is one."""
    missing = min((size - hosts for size in SIZES if size >= hosts), default=0)
    if not missing:
        return ""
    new_hosts = "one new host" if missing == 1 else f"{missing} new hosts"
    addition = f"add {new_hosts} to the cluster's group in the inventory"
    if hosts > min(SIZES):
        return f"{addition}, or one more member to aether_remove. Then "
    return f"{addition}. Then "
