# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which files of a blueprint's JAR are migrations, as Aether reads them (docs/product.md 9)."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from pathlib import PurePosixPath

TAKEN = re.compile(r"schema/(?:([^/]+)/(?:.*/)?)?([^/]*\.sql)")
NUMBERED = re.compile(r"([VUB])([0-9]+)__.+\.sql")
REPEATABLE = re.compile(r"R.*__.+\.sql")
# Other files, such as schema/README.md, do no harm when Aether ignores them.
MEANT_AS_MIGRATION = re.compile(r"schema/.*\.sql[^/]*|(.*/)?([VUB][0-9]+|R)__[^/]*", re.I)
HIGHEST = 2**31 - 1


def by_database(checksums: Mapping[str, int]) -> dict[str, dict[str, int]]:
    """Group the entries of a JAR: section of a database -> name of a migration -> its checksum."""
    databases: dict[str, dict[str, int]] = {}
    for path, checksum in sorted(checksums.items()):
        if taken := TAKEN.fullmatch(path):
            databases.setdefault(_section(taken), {})[taken[2]] = checksum
    return databases


def misnamed(paths: Iterable[str]) -> list[str]:
    """Describe each migration that Aether would ignore or refuse, and each number used twice."""
    mistakes = []
    first_with: dict[tuple[str, str, int], str] = {}
    for path in sorted(paths):
        taken = TAKEN.fullmatch(path)
        numbered = NUMBERED.fullmatch(PurePosixPath(path).name)
        if not taken:
            if MEANT_AS_MIGRATION.fullmatch(path):
                mistakes.append(
                    f"Aether would ignore the migration {path}. It must be in the folder schema,"
                    " and end with .sql in lower case."
                )
        elif numbered and int(numbered[2]) > HIGHEST:
            mistakes.append(
                f"Aether would refuse the migration {path}. Its number may be {HIGHEST} at most."
            )
        elif numbered:
            first = first_with.setdefault((_section(taken), numbered[1], int(numbered[2])), path)
            if first != path:
                mistakes.append(
                    f"The migrations {first} and {path} have the same number. Give a new number"
                    " to the one that has not run."
                )
        elif not REPEATABLE.fullmatch(taken[2]):
            mistakes.append(
                f"Aether would refuse the migration {path}. Name it like V002__add_index.sql: a"
                " capital V, a whole number, two underscores and a description."
            )
    return mistakes


def number(file: str) -> int:
    """Return 2 for V002__index.sql, and 0 for a file without a number."""
    match = NUMBERED.fullmatch(file)
    return int(match[2]) if match else 0


def _section(taken: re.Match[str]) -> str:
    return f"database.{taken[1]}" if taken[1] else "database"
