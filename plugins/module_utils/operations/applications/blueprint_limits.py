# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the cluster can store a user's blueprint. Rollbacks are not checked."""

from __future__ import annotations

from ...basics.findings import Finding
from ...cluster.applications.slice_plan import SlicePlan
from ...cluster.applications.stored_limits import too_many_settings, too_many_slices
from ...saving.blueprint_files import as_note, note_of
from ..session import Session

COPIES = 3  # while a file is replaced: its own note, that of the rollback, and a reserve


def past_limits(session: Session, plan: SlicePlan) -> list[Finding]:
    """Refuse a blueprint whose slices or file would take the cluster past a limit."""
    if not (plan.applies and plan.blueprint):
        return []
    refusals = too_many_slices(session.last.layout.targets, plan.wanted)
    if plan.blueprint.more or plan.policy.keep_file:
        before = session.ask_witness(session.dialect.overrides) or {}
        key = note_of(plan.id)
        after = {**before, key: COPIES * as_note(plan.blueprint.text)}
        refusals += too_many_settings(after, {**before, key: COPIES * (before.get(key) or "")})
    return refusals
