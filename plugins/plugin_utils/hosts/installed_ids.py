# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which members the units on the hosts stand for.

A unit has the names of members. Only one of release 0.15.0 has ids of processes, and each module
that reads a unit says so with ``lacks_adapter``.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ...module_utils.cluster.members.ids import members_now, name_in_unit

Seen = Mapping[str, Any]  # of _aether_host_info, _aether_preflight_info or _aether_lock


def with_names(seen: Seen, looks: Iterable[Seen]) -> Seen:
    """With the names of members in ``node_id`` and ``peers``, where these have ids of processes.

    ``looks``: of all hosts. Such a unit lists the members as they were at its start, so ``peers``
    has them as they are now.
    """
    if _has_names(seen) or not seen["peers"]:
        return seen
    units = [seen, *(look for look in looks if look.get("peers") and not _has_names(look))]
    peers = ["%s:%s" % member for member in members_now(units).items()]
    return {**seen, "node_id": installed_id(seen), "peers": peers}


def installed_id(seen: Seen) -> str:
    """The member whose unit is on a host. Empty without one."""
    return name_in_unit(str(seen.get("node_id", "")), not _has_names(seen))


def listed_members(seen: Seen) -> set[str]:
    """The ids in the peer list of a running node. Empty where that list may be outdated."""
    if not (seen.get("active") and _has_names(seen)):
        return set()
    return {entry.partition(":")[0] for entry in seen["peers"]}


def _has_names(seen: Seen) -> bool:
    return not seen.get("lacks_adapter")
