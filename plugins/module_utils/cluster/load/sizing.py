# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The runbook's sizing table, and how much of its host's memory a node may use."""

from __future__ import annotations

from typing import NamedTuple

from ...basics.findings import ERROR, WARNING, Finding
from ...basics.option_names import named

MEMORY_SHARE = 0.9  # a machine with 8 GB shows less, because the kernel keeps some
HEAP_WARNING_SHARE = 0.75  # of the memory; the JVM itself and the system need the rest


class Profile(NamedTuple):
    """``cores`` and ``memory`` (GB) of each host, for at most so many nodes."""

    cores: int
    memory: int
    most: int


DEVELOPMENT = "development"
PROFILES = {
    DEVELOPMENT: Profile(2, 4, 3),
    "small": Profile(4, 8, 3),
    "medium": Profile(8, 16, 5),
    "large": Profile(16, 32, 15),
}


def usual_profile(count: int) -> str:
    """The default profile for this number of nodes."""
    return next((name for name, row in PROFILES.items() if count <= row.most), "large")


def profile_in_words(chosen: str, count: int) -> str:
    """Name the profile that counts for so many nodes, and where it comes from."""
    if chosen:
        return f"the profile {chosen} of {named('aether_profile')}"
    return f"the profile {usual_profile(count)} (Aether's sizing table for {count} members)"


def largest_profile(cores: int, memory_mb: int) -> str:
    """Name the largest profile that such a host meets. Empty if it meets none."""
    met = [
        name
        for name, row in PROFILES.items()
        if cores >= row.cores and memory_mb >= row.memory * 1024 * MEMORY_SHARE
    ]
    return met[-1] if met else ""


def heap_finding(setting: str, heap_mb: float, memory_mb: int) -> Finding | None:
    """Judge a heap by the memory of its host. ``setting``: how the user has written the heap."""
    most = int(memory_mb * HEAP_WARNING_SHARE)
    if heap_mb <= most:
        return None
    sentence = (
        f"{setting} is too much for the memory of {memory_mb} MB. The JVM needs memory besides its"
        f" heap. Use at most {most} MB, which is written {most}m."
    )
    return Finding("heap", sentence, level=WARNING if heap_mb < memory_mb else ERROR)
