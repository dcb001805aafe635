# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_application: shows what is released, and runs a failed migration again."""

from __future__ import annotations

from collections.abc import Iterator
from textwrap import wrap

from ...basics.errors import Data, Options
from ...basics.findings import Finding
from ...basics.options import options
from ...cluster.applications.migrations import COMPLETED, FAILED, UNFINISHED, if_it_hangs
from ...cluster.applications.slice_table import slice_table
from ...cluster.report import WIDTH, columns
from ..session import Session, common_result
from ..via_leader import ask, key_refusals, nobody_answers, refused, write_through
from .migrate import UNKNOWN, wait_for, why_failed
from .released import Record, read_documents

ARGUMENT_SPEC = options(retry=str, timeout=600.0)
VARIABLES = {"retry": "aether_migration_retry"}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``refused``, ``not_migrated``, ``write_failed`` and others."""
    look = session.look()
    applications: list[Data] = []
    databases: list[Data] = []
    tables: Data = {"application_table": [], "database_table": []}
    if look.reliable or params["retry"]:
        text = _retry(session, params["retry"], params["timeout"]) if params["retry"] else ""
        applications = list(_read_applications(session))
        databases = list(_read_databases(session))
        tables["application_table"] = _application_table(applications)
        tables["database_table"] = _table(databases, "(no application has migrations)")
        text = text or f"{len(applications)} applications, {len(databases)} databases."
    else:
        text = nobody_answers(look).message
    tables.update(applications=applications, databases=databases, slice_table=slice_table(look))
    return common_result(session, look, msg=text, **tables)


def _read_applications(session: Session) -> Iterator[Data]:
    for document in read_documents(session):
        record = Record.read(session, document.id).data
        yield {
            "blueprint": document.id,
            "version": record.get("version", document.id),
            "since": record.get("at"),
            "outcome": "interrupted" if "text" in record else record.get("outcome"),
            "slices": dict(document.slices),
        }


def _read_databases(session: Session) -> Iterator[Data]:
    for section, schema in sorted(ask(session, session.dialect.schemas).items()):
        yield {
            "name": section,
            "version": schema.version,
            "migration": schema.last,
            "status": schema.status.lower(),
            "reason": why_failed(session, section) if schema.status == FAILED else None,
        }


def _application_table(applications: list[Data]) -> list[str]:
    """The slices have a table of their own. The reason of a failure stands below."""
    entries, reasons = [], []
    for known in applications:
        name, _colon, version = known["version"].rpartition(":")
        outcome = known["outcome"]
        if outcome and " " in outcome:
            reasons += wrap(outcome, WIDTH, break_on_hyphens=False)
            outcome = "failed"
        entries.append(
            {"application": name, "version": version, "since": known["since"], "outcome": outcome}
        )
    return [*_table(entries, "(no application is released)"), *reasons]


def _table(entries: list[Data], without: str) -> list[str]:
    if not entries:
        return [without]
    rows = [["-" if value is None else str(value) for value in e.values()] for e in entries]
    return columns([[name.upper() for name in entries[0]], *rows])


def _retry(session: Session, name: str, timeout: float) -> str:
    """Run the failed migration of a database again. Returns what was done, as a sentence."""
    schemas = ask(session, session.dialect.schemas)
    refusals = key_refusals("OPERATOR", session)
    schema = schemas.get(name, UNKNOWN)
    if name not in schemas:
        known = ", ".join(sorted(schemas)) or "none"
        sentence = f"The cluster knows no migration of {name}. It knows those of: {known}."
        refusals.append(Finding("no_migration", sentence))
    elif schema.status in UNFINISHED:
        sentence = (
            f"The migration {schema.last} of {name} is not over, and only one that has failed can"
            f" run again. {if_it_hangs(name)}"
        )
        refusals.append(Finding("migrating", sentence))
    if refusals:
        raise refused(refusals)
    if schema.status == COMPLETED:
        return f"{name} has the version {schema.version} already."

    def took_effect() -> bool:
        return ask(session, session.dialect.schemas).get(name) != schema

    why = f"{schema.last} runs again"
    write_through(session, session.dialect.retry(name), why, took_effect)
    if session.check_mode:
        return f"In check mode nothing was sent: {why}."
    wait_for(session, [name], timeout)
    return f"{why}."
