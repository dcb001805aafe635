# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_application: shows what is released, and repairs migrations of databases."""

from __future__ import annotations

from textwrap import wrap

from ...basics.errors import AetherError, Data, Options
from ...basics.findings import Finding
from ...basics.option_names import named
from ...basics.options import options
from ...cluster.applications.migrations import (
    COMPLETED,
    FAILED,
    SEE_MANUAL,
    UNFINISHED,
    if_it_hangs,
    unproven_baseline,
)
from ...cluster.applications.slice_table import slice_table
from ...cluster.report import WIDTH, columns
from ..session import Session, common_result
from ..via_leader import ask, bad_input, key_refusals, nobody_answers, refused, write_through
from .migrate import UNKNOWN, wait_for, why_failed
from .released import Record, read_documents

ARGUMENT_SPEC = options(retry=str, baseline=str, version=int, timeout=600.0, allow=[])
NO_BASELINE = (
    "rejects a baseline while a migration runs, and once any has run. To repair a migration,"
    f" {SEE_MANUAL}."
)
VARIABLES = {
    "retry": "aether_migration_retry",
    "baseline": "aether_migration_baseline",
    "allow": "aether_deploy_allow",
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``cannot``, ``refused``, ``not_migrated``,
    ``write_failed``, ``no_member_answers``.
    """
    if params["retry"] and params["baseline"]:
        both = f"{named('retry')} runs a migration again, {named('baseline')} skips it."
        raise bad_input([f"{both} Give one of them."])
    look, text, name = session.look(), "", params["retry"] or params["baseline"]
    applications, databases = list[Data](), list[Data]()
    tables: Data = {"application_table": [], "database_table": []}
    if not session.dialect.CAN_APPLY:
        text = "The API '%s' has no applications and migrations." % session.dialect.NAME
        if name:
            raise AetherError("cannot", text)
    elif not look.reliable and not name:
        text = nobody_answers(look).message
    else:
        if name:
            text = _repair(name, params, session)
        for document in read_documents(session):
            record = Record.read(session, document.id).data
            applications.append(
                {
                    "blueprint": document.id,
                    "version": record.get("version", document.id),
                    "since": record.get("at"),
                    "outcome": "interrupted" if "text" in record else record.get("outcome"),
                    "slices": dict(document.slices),
                }
            )
        for section, schema in sorted(ask(session, session.dialect.schemas).items()):
            reason = why_failed(session, section) if schema.status == FAILED else None
            status = schema.status.lower()
            about = {"version": schema.version, "migration": schema.last, "status": status}
            databases.append({"name": section, **about, "reason": reason})
        tables["application_table"] = _application_table(applications)
        tables["database_table"] = _table(databases, "(no application has migrations)")
        text = text or "%d applications, %d databases." % (len(applications), len(databases))
    tables.update(applications=applications, databases=databases, slice_table=slice_table(look))
    return common_result(session, look, msg=text, **tables)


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


def _repair(name: str, params: Options, session: Session) -> str:
    """Returns what was done, as a sentence."""
    told, found = ask(session, session.dialect.schemas), key_refusals("OPERATOR", session)
    known = told.get(name, UNKNOWN)
    version = known.version if params["version"] is None else params["version"]
    is_done = known.status == COMPLETED and (params["retry"] or version == known.version)
    if name not in told:
        text = "The cluster knows no migration of %s. It knows those of: %s."
        found.append(Finding("no_migration", text % (name, ", ".join(sorted(told)) or "none")))
    elif params["retry"] and known.status in UNFINISHED:
        text = "The migration %s of %s is not over, and only one that has failed can run again. %s"
        found.append(Finding("migrating", text % (known.last, name, if_it_hangs(name))))
    elif params["baseline"] and not is_done:
        session.require(session.slice_rules.can_baseline(), NO_BASELINE)
        if "baseline" not in params["allow"]:
            found.append(unproven_baseline(name, version))
    if found:
        raise refused(found)
    if is_done:
        return "%s has the version %d already." % (name, known.version)
    request, why = (
        session.dialect.baseline(name, version),
        "%s counts as version %d" % (name, version),
    )
    if params["retry"]:
        request, why = session.dialect.retry(name), "%s runs again" % known.last
    write_through(
        session, request, why, lambda: ask(session, session.dialect.schemas).get(name) != known
    )
    if session.check_mode:
        return "In check mode nothing was sent: %s." % why
    wait_for(session, [name], params["timeout"])
    if params["baseline"] and known.status in UNFINISHED:
        return f"{why}. Run rolling_restart now: until then the leader starts no other migration."
    return "%s." % why
