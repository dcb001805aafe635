# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Was a full restart interrupted?

Each host has the name of its saved state, from the stop of its node until the state is restored.
Earlier releases also noted its progress in ``journal.json`` beside the state on the controller.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ..basics.errors import AetherError
from ..cluster.full_restart import UNFINISHED
from ..cluster.host import Host
from . import stored

PHASES = ("saved", *UNFINISHED, "restored")


def phase_of(path: str) -> str:
    """How far the full restart came that an earlier release saved this state for."""
    try:
        entries = stored.load(Path(path, "journal.json"), [{"phase": str}], 1)
        return str(entries[-1]["phase"])
    except (OSError, ValueError, LookupError, AetherError):
        return PHASES[0]


def interrupted(hosts: Sequence[Host]) -> tuple[str, str] | None:
    """(name of the state of an interrupted full restart, a host with a copy), None without one.

    If a majority of hosts does not have a name, their nodes still run with the state, or the others
    were unreachable when the restart ended.
    Hosts that never had a node do not count: they have nothing to go on with.
    """
    seen = {h.host: h.state.full_restart for h in hosts if h.is_reached}
    new = {h.host for h in hosts if h.is_reached and not (h.state.peers or h.state.full_restart)}
    name = max(seen.values(), default="")
    without = [host for host in seen if not seen[host] and host not in new]
    if not name or len(without) > (sum(not h.retired for h in hosts) - len(new)) // 2:
        return None
    return os.path.basename(name), min(host for host, found in seen.items() if found == name)


def interrupted_here(
    states: Sequence[Mapping[str, Any]], endpoints: Sequence[str]
) -> Mapping[str, Any] | None:
    """The state of a full restart that the first release began. It told the hosts nothing.

    ``states``: from saved.listing, the newest first; ``endpoints``: URLs of the members.
    """

    def addresses(urls: Sequence[str]) -> set[str]:
        return {url.partition("://")[2] for url in urls}  # the restart may change the scheme

    own = [s for s in states if addresses(s["endpoints"]) & addresses(endpoints)]
    noted = [s for s in own if s["phase"] == "restored" or s["only_here"] and s["phase"] != "saved"]
    return noted[0] if noted and noted[0]["phase"] in UNFINISHED else None
