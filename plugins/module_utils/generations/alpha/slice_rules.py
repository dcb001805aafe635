# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the April builds do with a blueprint and its slices (docs/product.md 6 and 9)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress

from ...basics.findings import Finding
from ...basics.names import base
from ...cluster.blueprints import Blueprint, Document
from ...cluster.delivery import Sections
from ...cluster.libraries import Library
from ...cluster.model import Trouble
from ...cluster.needs import (
    Manifest,
    MemberSettings,
    Needs,
    Resource,
    hanging_tasks,
    newer_libraries,
    refusals_of,
)
from ...cluster.new_version import lost_messages
from ...cluster.slice_plan import SlicePlan
from ...host.jars.archive import UnfitJar
from ...host.jars.slice_jar import read_slice
from ...operations.generation import JarStore
from ...operations.session import Session
from ...operations.via_leader import able, ask, ask_members
from .instances.minimums import own_minimum


class SliceRules:
    """See operations/generation.py."""

    def __init__(self, session: Session):
        self.session = session

    def owners(
        self, documents: Sequence[Document], identity: str, running: Collection[str]
    ) -> Sequence[Document]:
        return documents

    def leftovers(self, documents: Sequence[Document], blueprint: Blueprint) -> list[str]:
        names = {base(entry.artifact) for entry in blueprint.slices}
        versions = [d for d in documents if base(d.id) == base(blueprint.id)]
        return [d.id for d in versions if d.id != blueprint.id and names & set(map(base, d.slices))]

    def own_minimum(self, artifact: str) -> int | None:
        return own_minimum(self.session, artifact)

    def role_for(self, plan: SlicePlan) -> str:
        """An OPERATOR cannot delete a blueprint, which a new slice or version may need."""
        running = plan.current.slices if plan.current else {}
        changes_only_numbers = plan.step == "apply" and plan.counts.keys() == running.keys()
        return "OPERATOR" if plan.step == "scale" or changes_only_numbers else "ADMIN"

    def member_settings(self) -> tuple[list[MemberSettings], dict[str, Trouble]]:
        session = self.session
        if not session.dialect.SHOWS_STATE:
            hidden = Trouble("not_aether", "this API does not show the application's port.")
            return [], dict.fromkeys(able(session), hidden)
        settings, troubles = ask_members(session, able(session), session.dialect.member_settings)
        return list(settings.values()), troubles

    def repositories(self, members: Sequence[str]) -> list[str]:
        return list(ask(self.session, self.session.dialect.repositories, members=members))

    def unmet_needs(self, needs: Needs, jars: JarStore) -> list[Finding]:
        served = list(ask(self.session, self.session.dialect.served_routes))
        # The members may have forgotten routes of the version that runs.
        for jar in filter(None, map(jars.read, needs.replaced)):
            with suppress(UnfitJar):  # the new version replaces it
                served += read_slice(jar).routes
        databases = tuple(Resource("SqlConnector", section) for section in needs.migrated)
        manifests = [*needs.manifests, Manifest(needs.name, databases)]
        return refusals_of(manifests, needs.members, served, needs.called)

    def newer_libraries(self, new: Sequence[Manifest], used: Iterable[Library]) -> list[Finding]:
        return newer_libraries(new, used)

    def unfit_slices(self, new: Iterable[Manifest], active: Iterable[Manifest]) -> list[Finding]:
        return list(hanging_tasks(new, active))

    def lost_messages(self, replaced: Sections) -> list[str]:
        return list(lost_messages(replaced, has_durable_topics=False))

    def can_open_routes(self) -> bool:
        return self.session.dialect.CAN_APPLY  # the runbook's API has no routes

    def can_share_routes(self) -> bool:
        return True

    def can_baseline(self) -> bool:
        return True

    def unserved(self, replaced: Sequence[str], has_stand_in: bool) -> Sequence[str]:
        return [] if has_stand_in else replaced
