# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counts the hosts that hold the cluster's lock.

A majority is not enough if any host shows another run: while a cluster grows, two inventories may
differ, and their majorities need not overlap.
"""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils.basics.errors import Data, with_code
from ...module_utils.cluster.quorum import majority


def lock_verdict(
    hostvars: Mapping[str, Any],
    hosts: Sequence[str],
    play_hosts: Sequence[str],
    first: Mapping[str, Any] | None = None,
    others: Mapping[str, Any] | None = None,
    dead: Sequence[str] = (),
) -> Data:
    """See lock_verdict.yml."""
    results = {host: hostvars[host].get("aether__lock", {}) for host in play_hosts}
    answers = {}
    for host, result in [("", first or {}), *results.items(), ("", others or {})]:
        for answer in result.get("results", [dict(result, item=host or play_hosts[0])]):
            if "held" in answer:  # else it could not be asked, or the first host has refused
                answers[str(answer["item"])] = answer
    living = [h for h in hosts if str(hostvars[h].get("aether_node_id", h)) not in dead]
    # "none" for a host that was unreachable.
    boots = {host: answers.get(host, {}).get("boot", "none") for host in living}
    found = {"inside": False, "hosts": boots, "at": time.time()}
    for answer in answers.values():
        if not answer["held"]:
            text = (
                "Another run changes this cluster: %s Nothing was touched. Wait until it is over."
                " When you know that it is dead, break its lock with -e aether_break_lock=%s"
            )
            text %= answer["msg"], answer["holder"]["run"]
            return {**found, "msg": with_code(text, "locked")}
        found["run"] = answer["holder"]["run"]
    counts = len(answers), len(living)
    if len(answers) < majority(len(living)):
        text = (
            "Only %d of the %d hosts of aether_nodes could be asked for the lock, no majority."
            " Nothing was touched. Bring the others back."
        )
        return {**found, "msg": with_code(text % counts, "lock_majority")}
    return {**found, "inside": True, "msg": "The lock is held on %d of %d hosts." % counts}
