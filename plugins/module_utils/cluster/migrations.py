# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which migrations of its databases does a new version bring?"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple

from ..basics.findings import Finding

COMPLETED, FAILED = "COMPLETED", "FAILED"
UNFINISHED = ("PENDING", "MIGRATING")
VERSIONED = re.compile(r"V(\d+)__.*")
REPEATED = "R"  # such files run again when they have changed


class Schema(NamedTuple):
    """``version``: of the last migration that was sent. ``status``: such as COMPLETED.

    ``holds``: the blueprint whose slices cannot start, because the migration has failed.
    """

    version: int
    last: str
    status: str
    holds: str = ""


def pending(
    migrations: Mapping[str, Mapping[str, int]], told: Mapping[str, Schema]
) -> dict[str, list[str]]:
    """Section of a database -> the files that have not run there.

    ``migrations``: all files of the new version. ``told``: what the cluster says of each database.
    """
    found = {}
    for section, files in migrations.items():
        schema = told.get(section)
        done = schema.version if schema and schema.status == COMPLETED else 0
        new = [f for f in files if f.startswith(REPEATED) or number(f) > done]
        if new:
            found[section] = new
    return found


def if_it_hangs(section: str) -> str:
    """Advise on a migration that is not over."""
    return (
        "If it hangs, apply it to the database yourself, and run migrations with"
        f" -e aether_migration_baseline={section} to mark it as done."
    )


def after_failure(section: str) -> str:
    """Advise on a migration that has failed."""
    return (
        "Deploy a corrected migration. If the cause was elsewhere, fix that, and run migrations"
        f" with -e aether_migration_retry={section}."
    )


def still_migrating(told: Mapping[str, Schema]) -> list[Finding]:
    """No slice becomes active while a migration is not over (docs/product.md 6)."""
    text = (
        "The migration %s of %s is not over. No slice can start meanwhile, and a restart of members"
        " would stop the application. Wait until it is over. %s"
    )
    unfinished = [
        Finding("migrating", text % (schema.last, section, if_it_hangs(section)))
        for section, schema in sorted(told.items())
        if schema.status in UNFINISHED
    ]
    return [*unfinished, *holding(told)]


def holding(told: Mapping[str, Schema]) -> list[Finding]:
    """Failed migrations that keep slices from starting (docs/product-rc4.md 9)."""
    text = (
        "The migration %s of %s has failed, and no instance of %s can start until it is repaired."
        " %s"
    )
    return [
        Finding("migrating", text % (schema.last, section, schema.holds, after_failure(section)))
        for section, schema in sorted(told.items())
        if schema.holds
    ]


def number(file: str) -> int:
    """2 for V002__index.sql, 0 for a file without a version."""
    match = VERSIONED.fullmatch(file)
    return int(match[1]) if match else 0
