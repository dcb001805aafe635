# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Will the exporters that watch the source of a switchover also watch its target?"""

from __future__ import annotations

import json
from base64 import b64decode
from collections.abc import Iterator

from ..inventory.cluster import Inventory, members_of
from ..inventory.monitoring import MONITORING, NAMED, watched_groups
from ..run_state import HostResults


def why_unwatched(inventory: Inventory, source: str, target: str) -> Iterator[str]:
    """Warn if an exporter asks members of the source, and none asks all of the target."""
    asked = {host: _asked_by(inventory, host) for host in inventory.groups.get(MONITORING, ())}
    of_target = _endpoints(inventory, target)
    if any(of_target <= endpoints for endpoints in asked.values()):
        return
    for host, endpoints in asked.items():
        if endpoints & _endpoints(inventory, source):
            named = inventory.variables_of(host).get(NAMED)
            is_pair = target in watched_groups(inventory.hostvars, host, source, named)
            first = "Run" if is_pair else f"Set {NAMED}: [{source}, {target}] for {host}, and run"
            yield (
                f"Warning: the exporter on {host} does not watch {target}. {first} the playbook"
                f" monitoring with -e aether_group={source}."
            )


def _endpoints(inventory: Inventory, group: str) -> set[str]:
    nodes = [inventory.variables_of(host) for host in inventory.groups[group]]
    return {member["endpoint"] for member in members_of(nodes)}


def _asked_by(inventory: Inventory, host: str) -> set[str]:
    """Empty if the host has no exporter, or its configuration cannot be read."""
    try:
        config = json.loads(b64decode(HostResults.of(inventory.hostvars, host).exporter_config))
        sides = (config, *config.get("other_sides", ()))
        return {endpoint for side in sides for endpoint in side["options"]["endpoints"]}
    except (AttributeError, KeyError, TypeError, ValueError):
        return set()
