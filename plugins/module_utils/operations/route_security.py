# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the members whether routes have the protection that their slices and blueprints declare."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ..basics.errors import AetherError
from ..basics.findings import Finding
from ..basics.options import options
from ..basics.text_files import toml
from ..cluster.applications.blueprints import Blueprint
from ..cluster.applications.needs import Route, settings_in
from ..cluster.applications.open_routes import already_open, beyond_consent
from ..cluster.model import Trouble
from ..saving.blueprint_files import from_note, note_of
from .session import Session
from .via_leader import ask_members

CONSENT_SPEC = options(allow_open_routes=False)
MOVE_RULES = (
    "Aether applies them on one member only, until that restarts. Set the security of these routes"
    " in the routes.toml of their slices, and deploy the blueprint without that section."
)


def public_members(session: Session) -> list[str]:
    """List the members that open protected routes. Raises AetherError if one in sync is silent."""
    members, troubles = _ask_for_access(session)
    for member in troubles.keys() & session.last.reliable_ids:
        raise AetherError("no_member_answers", troubles[member].text)
    return members


def to_protect(session: Session, routes: Sequence[Route]) -> Sequence[Route]:
    """Leave out the routes that the user has consented to open."""
    return beyond_consent(routes) if session.params.get("allow_open_routes") else routes


def read_open_routes(session: Session) -> list[str]:
    """Say which protected routes everybody can use, on the members that answer."""
    members, _troubles = _ask_for_access(session)
    return already_open(to_protect(session, served_by(session, members)), members)


def served_by(session: Session, members: Collection[str]) -> list[Route]:
    """Collect the routes that any of these members knows."""
    if not (members and session.dialect.CAN_APPLY):
        return []
    tables, _troubles = ask_members(session, list(members), session.dialect.served_routes)
    return [route for table in tables.values() for route in table]


def refused_overrides(session: Session, blueprint: Blueprint) -> list[Finding]:
    """Refuse a user's blueprint whose [security.overrides] would not protect its routes."""
    if not (_has_overrides(blueprint) and session.slice_rules.can_open_routes()):
        return []
    return [Finding("security_overrides", f"The blueprint has [security.overrides]. {MOVE_RULES}")]


def read_stored_overrides(session: Session) -> list[str]:
    """Say which blueprints of the cluster have such a section, by the files that it keeps."""
    look = session.last
    if not (session.slice_rules.can_open_routes() and look.reliable and look.witness.blueprints):
        return []
    notes = session.ask_witness(session.dialect.overrides) or {}
    files = [from_note(notes.get(note_of(identity))) for identity in look.witness.blueprints]
    return [
        f"The blueprint {file.id} has [security.overrides]. {MOVE_RULES}"
        for file in files
        if file and _has_overrides(file)
    ]


def _has_overrides(blueprint: Blueprint) -> bool:
    security = toml.loads(blueprint.text).get("security") if blueprint.more else None
    return isinstance(security, dict) and bool(security.get("overrides"))


def _ask_for_access(session: Session) -> tuple[list[str], dict[str, Trouble]]:
    """Return the members with aether_app_access: public, and why some do not tell.

    In that mode the management port demands a key, so a task without one need not ask.
    """
    if not (session.slice_rules.can_open_routes() and session.params.get("api_key")):
        return [], {}
    answering = [view.id for view in session.last.answering]
    shown, troubles = ask_members(session, answering, session.dialect.configuration)
    settings = [settings_in(member, values) for member, values in sorted(shown.items())]
    return [each.member for each in settings if each.access == "public"], troubles
