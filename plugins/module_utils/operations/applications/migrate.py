# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the migrations of a new version while the former one still serves.

The product would unload the slices at once, also if a migration then fails. So it first gets a JAR
with the migrations and the blueprint that runs (docs/product.md 9).
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from ...basics.errors import AetherError
from ...basics.waiting import Lasting, Polled
from ...cluster.applications.blueprint_text import without_version
from ...cluster.applications.migrations import COMPLETED, FAILED, Schema, after_failure, if_it_hangs
from ...cluster.applications.slice_plan import Policy
from ...host.jars.slice_jar import BLUEPRINT, BlueprintJar
from ..session import Session
from ..via_leader import ask, write_through
from .deployment import Deployment
from .released import Former, renamed
from .rollback import restore, scaling_steps
from .sent_migrations import note_sent
from .slices import delete_blueprint

# Seconds for which a migration must be failed: the product tries some again.
FAILED_FOR = 3.0
# What the leader logs, on several lines. No answer of the API has it.
FAILURE = "Schema migration failed"
REASON = r"'%s': (?:.*?Cause: )?(.+?)(?: \(attempt | — retrying |$)"
SHORT_REASON = r"\ASchema migration failed for %s: (.+)"  # the last line
UNKNOWN = Schema(0, "", "PENDING")


def migrate_databases(
    session: Session, deployment: Deployment, current: Former, timeout: float
) -> None:
    """Migrate with the blueprint that runs. Without any, the product starts the new one as well.

    Raises AetherError (``not_migrated``).
    """
    if not (deployment.source and deployment.migrations):
        return
    running = current.blueprint or deployment.blueprint
    try:
        _start(session, deployment, deployment.source, running.text)
        note_sent(session, deployment.source.migrations)
        if not session.check_mode:
            wait_for(session, sorted(deployment.source.migrations), timeout)
    except AetherError:
        if current.blueprint is None:
            delete_blueprint(session, running.id, Policy())
        raise
    finally:
        # The file has its own numbers of instances.
        restore(session, scaling_steps(session, current.scaled), Policy(accepts_minimum=True))


def _start(session: Session, deployment: Deployment, jar: BlueprintJar, running: str) -> None:
    """``running``: the text of the blueprint that the migrations come with."""
    names = sorted(deployment.migrations)
    carrier = renamed(deployment.name, "-migrations")
    text = without_version(running)
    deployment.jars.store_changed(f"{carrier}:blueprint", jar.path, BLUEPRINT, jar.text, text)
    before = ask(session, session.dialect.schemas)

    def took_effect() -> bool:
        told = ask(session, session.dialect.schemas)
        return all(told.get(name) != before.get(name) for name in names)

    why = "migrate %s" % ", ".join(names)
    write_through(session, session.dialect.deploy(carrier), why, took_effect)


def wait_for(session: Session, sections: Sequence[str], timeout: float) -> None:
    """Until the migrations of these databases are completed. Raises AetherError."""
    failing = {section: Lasting() for section in sections}
    not_migrated = "The databases are not migrated: %s. The new version does not run. %s"

    def poll() -> Polled:
        told = ask(session, session.dialect.schemas)
        found = {section: told.get(section, UNKNOWN) for section in sections}
        for section, schema in found.items():
            if failing[section].has_lasted(schema.status == FAILED, FAILED_FOR):
                reason = why_failed(session, section).rstrip(".")
                text = "%s has failed: %s" % (schema.last, reason)
                held = " Until then no instance of %s can start." % schema.holds
                message = not_migrated % (text, after_failure(section))
                raise AetherError("not_migrated", message + (schema.holds and held))
        words = ["%s %s" % (section, schema.status.lower()) for section, schema in found.items()]
        return all(schema.status == COMPLETED for schema in found.values()), ", ".join(words)

    waited = session.wait(poll, timeout)
    if not waited.met:
        text = "after %.0f s, %s" % (waited.seconds, waited.last)
        told = ask(session, session.dialect.schemas)
        unfinished = [name for name in sections if told.get(name, UNKNOWN).status != COMPLETED]
        advice = " ".join([*map(if_it_hangs, unfinished[:1]), "Once it has run, deploy again."])
        raise AetherError("not_migrated", not_migrated % (text, advice))


def why_failed(session: Session, section: str) -> str:
    """The reason of the last failure, from the journal of the member that led then."""
    disks = session.disks
    told = disks.ask(disks.folders, "journal", text=FAILURE, lines=5).values if disks else {}
    name = re.escape(section)
    for last in told.values():
        found = re.search(SHORT_REASON % name, last) or re.search(REASON % name, last, re.S)
        if found:
            return " ".join(found[1].split())
    return "the leader's journal has the reason (journalctl -u aether | grep -A 4 migration)"
