# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a change of members says below its last table."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any


def failed_probes(probes: Sequence[Mapping[str, int]], path: str) -> list[str]:
    """``probes``: what aether_node has returned in each step."""
    failed, sent = (sum(step[name] for step in probes) for name in ("failed", "requests"))
    text = "%d of %d probes of %s failed on the members that stayed in service."
    return [text % (failed, sent, path)] if sent else []


def idle_members(slices: Mapping[str, Sequence[str]]) -> list[str]:
    """Slices do not move to new members by themselves. ``slices``: member -> its artifacts."""
    idle = [member for member, artifacts in slices.items() if not artifacts]
    running = sorted({artifact for artifacts in slices.values() for artifact in artifacts})
    if not (idle and running):
        return []
    return [
        "No slice runs on %s. To use every member, raise instance counts, such as:"
        % ", ".join(idle),
        "  scale_slices -e aether_artifact=%s -e aether_instances=%d" % (running[0], len(slices)),
    ]


def closing_notes(hostvars: Any, host: str, plan: Mapping[str, Any]) -> list[str]:
    """Empty until verify.yml has looked at the cluster."""
    own = hostvars[host]
    status = own.get("aether__status") or {}
    if not (plan["steps"] and "slices" in status) or own.get("ansible_check_mode"):
        return []
    probes = [step for h in plan["everyone"] for step in hostvars[h].get("aether__probes") or ()]
    idle = idle_members(status["slices"]) if plan["change"] == "add" else []
    return [*failed_probes(probes, own.get("aether_check_path")), *idle]
