# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges whether a node can open a port, for the preflight and for a plan that changes one."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ...basics.errors import Data
from ...basics.findings import Finding

# The unit's own CapabilityBoundingSet is empty, and limits the first.
FOR_LOW_PORTS = {"AmbientCapabilities", "CapabilityBoundingSet"}


def lowest_port(unprivileged_port_start: int, drop_ins: Sequence[Data]) -> int:
    is_privileged = FOR_LOW_PORTS.issubset(name for each in drop_ins for name in each["sets"])
    return 0 if is_privileged else unprivileged_port_start


def unusable_port(name: str, port: int, holder: str, lowest: int) -> Iterator[Finding]:
    """``name``: of the port, as the sentence begins. ``holder``: another process that has it."""
    if holder:
        text = f"{name} is in use by {holder}. Stop that process, or choose another port."
        yield Finding("port_taken", text)
    elif port < lowest:
        text = f"{name} needs root, but the node runs as another user."
        yield Finding("port_privileged", f"{text} Choose port {lowest} or higher.")
