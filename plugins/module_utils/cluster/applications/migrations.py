# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which migrations of its databases does a new version bring?"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from ...basics.findings import Finding
from ...basics.names import base
from .migration_files import number

COMPLETED, FAILED = "COMPLETED", "FAILED"
UNFINISHED = ("PENDING", "MIGRATING")
RUN = ("V", "R")  # a deployment runs no file that begins with U or B
HISTORY = "aether_schema_history"
RUNNING_STATEMENTS = "SELECT pid, wait_event, query FROM pg_stat_activity WHERE state = 'active'"
CANCEL = "SELECT pg_cancel_backend(PID)"
SEE_MANUAL = 'see "A migration hangs" in docs/site/deploy-an-application.md'

Files = Mapping[str, Mapping[str, int]]  # section of a database -> file -> checksum


class Schema(NamedTuple):
    """``version``: of the last migration that was sent. ``status``: such as COMPLETED.

    ``holds``: the blueprint whose slices cannot start, because the migration has failed.
    """

    version: int
    last: str
    status: str
    holds: str = ""

    @property
    def is_baseline(self) -> bool:
        return self.last.endswith("__baseline")


def pending(migrations: Files, told: Mapping[str, Schema], sent: Files) -> dict[str, list[str]]:
    """Return the files that may not have run, by the section of their database.

    ``migrations``: all files of the new version. ``told``: what the cluster says of each database.
    ``sent``: the files that it got last. Its version alone would hide a new file with a lower
    number. A file too many does no harm: Aether skips those in its history table.
    """
    found = {}
    for section, files in migrations.items():
        schema = told.get(section)
        done: set[tuple[str, int]] = set()
        if schema and schema.status == COMPLETED and not schema.is_baseline:
            known = sent.get(section, {}).items()
            done = {(file, checksum) for file, checksum in known if number(file) <= schema.version}
        new = [file for file in files if file.startswith(RUN) and (file, files[file]) not in done]
        if new:
            found[section] = sorted(new, key=number)
    return found


def if_it_hangs(section: str) -> str:
    """Advise on a migration that is not over."""
    return (
        "If it hangs, do not apply it by hand: Aether would run it again. Look in the database at"
        f" the table {HISTORY}, which lists what has run, and at the running statements"
        f" (PostgreSQL: {RUNNING_STATEMENTS}). If a statement from the migration's file waits,"
        f" cancel it ({CANCEL}), and end what has blocked it. Then run migrations with"
        f" -e aether_migration_retry={section}. If none runs, {SEE_MANUAL}."
    )


def earlier_baselines(
    sections: Iterable[str], told: Mapping[str, Schema], sent: Files
) -> list[Finding]:
    """Find baselines by other tools or collection versions, which demanded no row in the table."""
    return [
        Finding(
            "baseline",
            f"The migrations of {section} were marked as done with a baseline. Aether now runs each"
            f" one that has no row in the table {HISTORY}, even if it was applied by hand. Check"
            f" that the table has these rows before you allow this: {SEE_MANUAL}.",
        )
        for section in sections
        if section in told and told[section].is_baseline and section not in sent
    ]


def after_failure(section: str) -> str:
    """Advise on a migration that has failed."""
    return (
        "Deploy a corrected migration. If the cause was elsewhere, fix that, and run migrations"
        f" with -e aether_migration_retry={section}."
    )


def in_effect(told: Mapping[str, Schema], blueprints: Iterable[str]) -> dict[str, Schema]:
    """Leave out failed migrations whose application is gone. The cluster keeps their records."""
    deployed = set(map(base, blueprints))
    return {
        section: schema
        for section, schema in told.items()
        if not schema.holds or base(schema.holds) in deployed
    }


def still_migrating(told: Mapping[str, Schema]) -> list[Finding]:
    """No slice of an application becomes active while it migrates (docs/product.md 9)."""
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
    """Failed migrations that keep slices from starting (docs/product.md 9)."""
    text = (
        "The migration %s of %s has failed, and no instance of %s can start until it is repaired."
        " %s"
    )
    return [
        Finding("migrating", text % (schema.last, section, schema.holds, after_failure(section)))
        for section, schema in sorted(told.items())
        if schema.holds
    ]
