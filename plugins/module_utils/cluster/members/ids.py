# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member has a name. Each of its processes has a node id: the name and a number, as in n3-7."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

NUMBERED = re.compile(r"(.+)-([0-9]{1,12})")
LONGEST_SUFFIX = 13  # the characters that an id adds to a name


def id_of(name: str, number: int) -> str:
    return "%s-%d" % (name, number)


def name_in(own_id: str) -> str:
    """The inverse of id_of. Only for the id of a process: it would cut the name app-1, too."""
    found = NUMBERED.fullmatch(own_id)
    return found[1] if found else own_id


def name_in_unit(entry: str, lacks_adapter: bool) -> str:
    """Return the member that a unit's own id, or an entry of its peer list, stands for.

    Only a unit of release 0.15.0, which lacks the adapter, has ids of processes. Others have names.
    """
    listed = entry.partition(":")[0]
    return name_in(listed) if lacks_adapter else listed


def name_of(node_id: str, names: Collection[str | None]) -> str:
    """The member of ``names`` that has this id. Any other id stays whole: app-1 may be a name."""
    name = name_in(node_id)
    return name if name in names and node_id not in names else node_id


def number_of(node_id: str) -> int:
    """0 for an id without a number."""
    found = NUMBERED.fullmatch(node_id)
    return int(found[2]) if found else 0


def fresh_number(used: Iterable[str], names: Collection[str]) -> int:
    """Above that of each id in ``used``. No member's id with it is the name of another."""
    number = max(map(number_of, used), default=0) + 1
    while any(id_of(name, number) in names for name in names):
        number += 1
    return number


def members_now(units: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    """Name -> ADDRESS:PORT, by the ``node_id``, ``peers`` and ``active`` of each host.

    Members may have moved or been replaced since a process started. So the last one to start
    counts, and each host knows its own address. That list lacks members that were down then.
    """

    def listed(unit: Mapping[str, Any]) -> dict[str, str]:
        entries = (entry.partition(":") for entry in unit["peers"])
        return {name_in(node_id): socket for node_id, _colon, socket in entries}

    running = [unit for unit in units if unit["active"]] or units
    last = max(running, key=lambda unit: (number_of(unit["node_id"]), unit["node_id"]))
    members, named = listed(last), {name for unit in running for name in listed(unit)}
    for unit in units:
        name, known = name_in(unit["node_id"]), listed(unit)
        if name in named and name in known:
            members[name] = known[name]
    return members
