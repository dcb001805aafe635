# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans a change of slices from the last look. Nothing here writes.

A plan has all reasons against it, and none without a difference.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ...basics.errors import AetherError
from ...basics.findings import Finding
from ...basics.names import base
from ...cluster.applications.blueprints import Blueprint, Document, few_instances
from ...cluster.applications.failures import removed_by_product
from ...cluster.applications.slice_plan import (
    Change,
    Policy,
    SlicePlan,
    members_away,
    plan_apply,
    plan_delete,
    plan_scale,
)
from ...cluster.applications.stored_limits import too_many_settings, too_many_slices
from ...cluster.applications.succession import running_version, slice_owners, with_id
from ...cluster.look import Layout
from ...cluster.members.refusals import unsafe_to_write
from ...saving.blueprint_files import as_note, note_of
from ..session import Session
from ..via_leader import ask, key_refusals, nobody_answers
from .released import Record, noted_file, read_documents, read_downgraded

COPIES = 3  # while a file is replaced: its own note, that of the rollback, and a reserve


def layout_of(session: Session) -> Layout:
    """Return the slices at the last look. Raises AetherError if no member in sync answers."""
    if not session.last.reliable:
        raise nobody_answers(session.last)
    return session.last.layout


def plan_scaling(session: Session, artifact: str, instances: int, policy: Policy) -> SlicePlan:
    """Plan to give one slice this count."""
    seen = layout_of(session)
    plan = plan_scale(seen, artifact, instances, policy.allowed, members_away(session.last))
    too_few = few_instances(artifact, instances) if plan.changes else []
    refusals = (*too_few, *plan.refusals)
    return _if_writable(session, replace(plan, policy=policy, refusals=refusals))


def as_successor(
    session: Session, blueprint: Blueprint, documents: Sequence[Document]
) -> tuple[Document | None, Blueprint]:
    """Find the version that has the slices, and give its id to the new blueprint."""
    slices = {*layout_of(session).targets, *read_downgraded(session)}
    running = running_version(blueprint, documents, slices)
    try:
        return running, with_id(blueprint, running.id if running else blueprint.id)
    except ValueError as error:
        raise AetherError("bad_input", str(error)) from error


def plan_blueprint(
    session: Session, blueprint: Blueprint, policy: Policy, documents: Sequence[Document]
) -> SlicePlan:
    """``documents``: the blueprints in the cluster."""
    plan = compare_blueprint(session, blueprint, policy, documents)
    if plan.wanted and not plan.changes and _has_other_settings(session, plan, blueprint):
        differences = [Change(plan.id, "other settings than slices")]
        plan = replace(plan, step="apply", differences=differences)
    plan = _if_writable(session, plan)
    # A member validates only for a key that may also apply.
    lacks_role = any(refusal.code == "key" for refusal in plan.refusals)
    return _validated(session, plan, blueprint) if plan.applies and not lacks_role else plan


def compare_blueprint(
    session: Session, blueprint: Blueprint, policy: Policy, documents: Sequence[Document]
) -> SlicePlan:
    """Plan by the slices alone, without a request."""
    seen = layout_of(session)
    owners = slice_owners(documents, blueprint.id, seen.targets)
    plan = plan_apply(seen, owners, blueprint, policy.allowed, members_away(session.last))
    return replace(plan, policy=policy, documents=tuple(documents))


def plan_deletion(session: Session, name: str, policy: Policy) -> SlicePlan:
    """``name``: the id of a blueprint, with or without its version.

    A blueprint that the product has removed is deleted as well. Without that, a keeper would take
    it for wanted, and apply it again.
    """
    documents = read_documents(session)
    removed = removed_by_product(session.events(), [document.id for document in documents])
    documents += [Document(identity, {}) for identity in removed]
    versions = [document.id for document in documents if base(document.id) == base(name)]
    if len(versions) == 1 and Record.read(session, name).data.get("version") == name:
        name = versions[0]  # deploy has kept the id of the first version
    identity = next((d.id for d in documents if name in (d.id, base(d.id))), name)
    plan = plan_delete(layout_of(session), documents, identity)
    return _if_writable(session, replace(plan, policy=policy, documents=tuple(documents)))


def validate(session: Session, blueprint: Blueprint) -> tuple[list[Finding], list[str]]:
    """Ask a member for its errors and warnings about the blueprint."""
    errors, warnings = ask(session, session.dialect.validate, blueprint.text)
    findings = [Finding("invalid", f"The cluster refuses the blueprint: {e}") for e in errors]
    return findings, warnings


def past_limits(session: Session, plan: SlicePlan) -> list[Finding]:
    """Refuse a blueprint whose slices or file would take the cluster past a limit.

    Rollbacks are not checked.
    """
    if not (plan.applies and plan.blueprint):
        return []
    refusals = too_many_slices(session.last.layout.targets, plan.wanted)
    if plan.blueprint.more or plan.policy.keep_file:
        before = session.ask_witness(session.dialect.overrides) or {}
        key = note_of(plan.id)
        after = {**before, key: COPIES * as_note(plan.blueprint.text)}
        refusals += too_many_settings(after, {**before, key: COPIES * (before.get(key) or "")})
    return refusals


def _has_other_settings(session: Session, plan: SlicePlan, blueprint: Blueprint) -> bool:
    """A blueprint whose slices stay the same may differ in the rest of its file."""
    if plan.current is None:
        return False
    noted = noted_file(session, plan.current) or Blueprint("", ())
    had_default = {entry.artifact for entry in noted.slices if entry.default_minimum}
    if any(s.artifact in had_default and not s.default_minimum for s in blueprint.slices):
        return True  # the same minimum is the user's from now on
    kept = noted if noted.counts == plan.current.slices else Blueprint("", ())
    return kept.text != blueprint.text and (kept.more or blueprint.more)


def role_for(plan: SlicePlan) -> str:
    """Name the role that an API key needs for this change, and for its rollback."""
    return "OPERATOR" if plan.step == "scale" else "ADMIN"


def _if_writable(session: Session, plan: SlicePlan) -> SlicePlan:
    """Add the reasons against any write."""
    if not plan.changes:
        return plan
    unsafe = unsafe_to_write(session.last, "starting" in plan.policy.allowed)
    unauthorized = key_refusals(role_for(plan), session)
    return replace(plan, refusals=(*plan.refusals, *unsafe, *unauthorized))


def _validated(session: Session, plan: SlicePlan, blueprint: Blueprint) -> SlicePlan:
    errors, warnings = validate(session, blueprint)
    too_few = _wrong_counts(blueprint) if errors else []
    refusals = (*plan.refusals, *(too_few or errors))
    return replace(plan, refusals=refusals, remarks=(*plan.remarks, *warnings))


def _wrong_counts(blueprint: Blueprint) -> list[Finding]:
    """Find counts that Aether does not take, to explain its refusal."""
    return [
        finding
        for entry in blueprint.slices
        for finding in few_instances(entry.artifact, entry.instances, entry.minimum)
    ]
