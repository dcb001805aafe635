# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A database with its table aether_schema_history.

It is kept in the cluster's state, so unlike a real one it does not outlive a full restart.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Mapping

MIGRATION = re.compile(r"schema/(?:([^/]+)/(?:.*/)?)?([^/]*\.sql)")
NAME = re.compile(r"(?:([VUB])(\d+)|R.*)__.+\.sql")
# "history": version, or name of a repeatable file -> checksum. "ran": each file, each time.
EMPTY = {"history": {}, "ran": []}

HOLDING = ("PENDING", "MIGRATING")  # slices do not become active meanwhile


def scripts_in(entries: Mapping[str, bytes]) -> dict[str, dict[str, int]]:
    """Return section -> file -> checksum for the entries of a blueprint's JAR."""
    scripts: dict[str, dict[str, int]] = {}
    for match in filter(None, map(MIGRATION.fullmatch, sorted(entries))):
        section = f"database.{match[1]}" if match[1] else "database"
        scripts.setdefault(section, {})[match[2]] = zlib.crc32(entries[match[0]])
    return scripts


def record_of(scripts: Mapping[str, int]) -> dict:
    """Return what the cluster notes when it gets these files."""
    version = max(map(_version, scripts))
    return {"currentVersion": version, "lastMigration": list(scripts)[-1], "status": "MIGRATING"}


def migrated(database: dict, bad: str) -> tuple[str, dict]:
    """Run the "scripts" that have no row. Return the status, and the database afterwards."""
    scripts = database["scripts"]
    history = dict(database["history"])
    ran = list(database["ran"])
    after = dict(database, history=history, ran=ran)
    if not all(map(NAME.fullmatch, scripts)):
        return "FAILED", after
    for file in sorted(scripts, key=lambda name: (name[0] == "R", _version(name))):
        row = str(_version(file)) if file[0] == "V" else file
        if file[0] in "UB" or history.get(row) == scripts[file]:
            continue
        if (file[0] == "V" and row in history) or (bad and bad in file):
            return "FAILED", after
        ran.append(file)
        history[row] = scripts[file]
    return "COMPLETED", after


def _version(file: str) -> int:
    match = NAME.fullmatch(file)
    return int(match[2]) if match and match[1] == "V" else 0
