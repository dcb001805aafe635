# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which generation of Aether a node starts with: that of the inventory's JAR, or of the hosts."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from functools import cache
from statistics import mode
from typing import Any

from ...module_utils.basics.errors import Data
from ...module_utils.basics.release import RC4
from ...module_utils.cluster.members.ids import members_now, name_in
from ...module_utils.host.jars.node_jar import generation_on, of_jar
from ..inventory.variables import Variables, value_of

Seen = Mapping[str, Any]  # of _aether_host_info or _aether_preflight_info


def of_inventory(variables: Variables, looks: Iterable[Seen]) -> Data:
    """The fields of the Release that the inventory names. Empty if that is unknown."""
    named, url = value_of("aether_release", variables), value_of("aether_jar_url", variables)
    name = (named or value_of("aether_jar_sha256", variables))[:12].lower()
    on_hosts = filter(None, ((seen.get("jar_releases") or {}).get(name) for seen in looks))
    path = value_of("aether_jar", variables)
    if url:  # where role aether_install keeps it
        path = "%s/aether-node-%s.jar" % (value_of("aether_download_dir", variables), name)
    return dict(next(on_hosts, None) or ({} if named else _of_jar(os.path.expanduser(path))))


def of_hosts(looks: Iterable[Seen]) -> str:
    """The generation of the nodes that run, else of those that were members. Else empty."""
    known = [seen for seen in looks if generation_on(seen)]
    running = [seen for seen in known if seen.get("active")]
    members = running or [seen for seen in known if seen.get("has_states")]
    return mode(map(generation_on, members)) if members else ""


def with_names(seen: Seen, looks: Iterable[Seen]) -> Seen:
    """With the names of members in ``node_id`` and ``peers``, where these have ids of processes.

    ``looks``: of all hosts. Such a unit lists the members as they were at its start, so ``peers``
    has them as they are now.
    """
    if _returns(seen) or not seen["peers"]:
        return seen
    units = [seen, *(look for look in looks if look.get("peers") and not _returns(look))]
    peers = ["%s:%s" % member for member in members_now(units).items()]
    return {**seen, "node_id": name_in(seen["node_id"]), "peers": peers}


def installed_id(seen: Seen) -> str:
    """The member whose unit is on a host. Empty without one."""
    node_id = str(seen.get("node_id", ""))
    return node_id if _returns(seen) else name_in(node_id)


def listed_members(seen: Seen) -> set[str]:
    """The ids in the peer list of a running node. Empty where that list may be outdated."""
    if not (seen.get("active") and _returns(seen)):
        return set()
    return {entry.partition(":")[0] for entry in seen["peers"] if entry.count(":") == 2}


def _returns(seen: Seen) -> bool:
    return generation_on(seen) != RC4 or bool(seen.get("has_launcher"))


@cache
def _of_jar(path: str) -> Data:
    release = of_jar(path)
    return release._asdict() if release else {}
