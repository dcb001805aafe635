# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The limits of what users bring. docs/site/limits.md shows ``TABLE``, and a test compares them.

They apply to new input. What a cluster has stored already is read with a wide margin.
"""

from __future__ import annotations

from typing import NamedTuple

KIB, MIB, GIB = 2**10, 2**20, 2**30


class Limit(NamedTuple):
    """``what``: its name in messages and in the manual. ``most``: bytes, or a number."""

    what: str
    most: int
    is_size: bool = True

    @property
    def shown(self) -> str:
        """The value as people write it."""
        for unit, name in ((GIB, "GiB"), (MIB, "MiB"), (KIB, "KiB")):
            if self.is_size and self.most >= unit:
                return f"{self.most // unit} {name}"
        return f"{self.most:,}"

    @property
    def exceeded(self) -> str:
        """The predicate of a sentence about an input that is past the limit."""
        return f"exceeds the limit of {self.shown} for {self.what}"


BLUEPRINT_SIZE = Limit("a blueprint", 128 * KIB)
SLICES = Limit("the slices of a cluster", 1_000, is_size=False)
INSTANCES = Limit("the instances of a slice", 1_000, is_size=False)
JAR_SIZE = Limit("a JAR, packed or unpacked", 2 * GIB)
JAR_DIRECTORY = Limit("the list of files in a JAR", 16 * MIB)
JAR_MANIFESTS = Limit("the manifests in a JAR", 8 * MIB)
JAR_MIGRATIONS = Limit("the migrations in a JAR", 64 * MIB)
SETTINGS_SIZE = Limit("the settings that a cluster stores", 512 * KIB)
SETTINGS = Limit("the number of settings", 1_000, is_size=False)
CONFIG_SIZE = Limit("the configuration of a node", 512 * KIB)
STATE_FILE = Limit("a file of a saved state other than a JAR", 32 * MIB)
MEMBERS = Limit("the hosts of a cluster", 100, is_size=False)
NAME_LENGTH = Limit("the characters in a name", 200, is_size=False)

TABLE = (
    *(BLUEPRINT_SIZE, SLICES, INSTANCES),
    *(JAR_SIZE, JAR_DIRECTORY, JAR_MANIFESTS, JAR_MIGRATIONS),
    *(SETTINGS_SIZE, SETTINGS, CONFIG_SIZE, STATE_FILE, MEMBERS, NAME_LENGTH),
)
