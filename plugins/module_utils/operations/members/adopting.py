# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plan of ``adopt`` knows of hosts whose nodes were installed by hand.

Such a host has ``adoption``, from aether_adopt_check. Its unit and its folders say nothing reliable
about its node.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...cluster.plan import Plan

Host = Mapping[str, Any]


def as_they_run(hosts: Sequence[Host]) -> list[Host]:
    """With the release and the peer list of each process. The play copies that release."""
    found = []
    for host in hosts:
        runs, seen = host.get("adoption"), host["seen"]
        if runs and seen:
            releases = [runs["release"], *seen["releases"]]
            seen = {
                **seen,
                "peers": runs["peers"],
                "release": runs["release"],
                "releases": releases,
            }
            seen.update(active=seen["active"] or bool(runs["process"]), removable=[])
        found.append({**host, "seen": seen})
    return found


def to_adopt(hosts: Sequence[Host]) -> list[str]:
    return [host["id"] for host in hosts if host.get("adoption")]


def with_notes(plan: Plan, hosts: Sequence[Host]) -> Plan:
    notes = [note for host in hosts for note in (host.get("adoption") or {}).get("notes", ())]
    return replace(plan, notes=tuple(dict.fromkeys([*plan.notes, *notes])))
