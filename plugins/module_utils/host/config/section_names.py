# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds misspelt sections of a node's configuration, which Aether ignores without a word.

Applications have sections of their own, so only a name that resembles one of the node's counts.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from difflib import get_close_matches

# A section -> those in it that the node reads. The empty name is the top of the file.
SECTIONS = {
    "": (
        *("alerts", "app-http", "backup", "cloud", "cluster", "dht", "docker", "endpoints"),
        *("kubernetes", "membership", "node", "slice", "storage", "streaming", "timeouts"),
        *("tls", "ttm"),
    ),
    "alerts": ("events", "webhook"),
    "app-http": ("api-keys", "api_keys", "tls"),
    "cluster": ("ports",),
    "dht": ("replication",),
}
SIMILARITY = 0.8  # "streams", a section of applications, has 0.75 with "streaming"


def misspelt_sections(keys: Iterable[str]) -> list[str]:
    """Return a warning for each section of these keys, such as a.b.c, that is a near miss."""
    warnings = []
    for key in keys:
        parts = key.split(".")
        for depth, name in enumerate(parts[:-1]):
            above = parts[:depth]
            if meant := _resembled(name, SECTIONS.get(".".join(above), ())):
                warnings.append(
                    f"aether_config: {'.'.join([*above, name])} is no section of the node, which"
                    f" ignores it. Did you mean {'.'.join([*above, meant])}?"
                )
    return list(dict.fromkeys(warnings))


def _resembled(name: str, known: Sequence[str]) -> str:
    """Return the known name that this one resembles. Empty if it is known, or resembles none."""
    if name in known:
        return ""
    lower = name.lower()
    # In a short name, two swapped letters leave too little similarity.
    swapped = [other for other in known if sorted(other) == sorted(lower)]
    return next(iter(swapped or get_close_matches(lower, known, 1, SIMILARITY)), "")
