# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The state that members share: a replica of keys, each the last write that was decided.

Every key carries a version (phase, writer); the higher one wins, so replicas that saw the same decisions in
another order agree. A deleted key stays as None, else an old write could bring it back.
"""

from __future__ import annotations

from typing import Any, Dict, List, Tuple

Version = Tuple[int, str]
WRITE_TIMEOUT = 10.0  # seconds before time_factor
DEFAULT_THRESHOLDS = {"cpu.usage": {"warning": 0.7, "critical": 0.9}, "heap.usage": {"warning": 0.7, "critical": 0.85}}


class Inactive(Exception):
    """A write that this node cannot take now."""


class Store:
    """``phase``: how many decisions this replica has counted."""

    def __init__(self):
        self.entries: Dict[str, Tuple[Any, Version]] = {}
        self.phase = 0
        self._found: Dict[str, List[Tuple[str, Any]]] = {}  # by prefix, until the next change, for the leader asks all the time

    def apply(self, changes: Dict[str, Any], version: Version) -> None:
        """Take over what is newer."""
        self.phase = max(self.phase, version[0])
        for key, value in changes.items():
            known = self.entries.get(key)
            if known is None or tuple(version) > known[1]:
                self.entries[key] = (value, tuple(version))
        self._found = {}

    def replace(self, entries: Dict[str, Any], phase: int) -> None:
        """Forget everything, and hold this instead."""
        self.entries = {key: (value, tuple(version)) for key, (value, version) in entries.items()}
        self.phase, self._found = phase, {}

    def get(self, key: str, default: Any = None) -> Any:
        value = self.entries.get(key, (None,))[0]
        return default if value is None else value

    def items(self, prefix: str) -> List[Tuple[str, Any]]:
        """(rest of the key, value) of every key that begins with ``prefix`` and is not deleted."""
        found = self._found
        if prefix not in found:
            found[prefix] = [(key[len(prefix):], value) for key, (value, _) in list(self.entries.items()) if value is not None and key.startswith(prefix)]
        return found[prefix].copy()
