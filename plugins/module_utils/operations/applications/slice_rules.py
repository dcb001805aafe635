# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What 1.0.0-rc4 does with a blueprint and its slices, by its sources (docs/product-rc4.md 9)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence

from ...basics.findings import Finding
from ...basics.names import base
from ...cluster.applications import predictions
from ...cluster.applications.blueprints import Blueprint, Document
from ...cluster.applications.delivery import Sections
from ...cluster.applications.libraries import Library
from ...cluster.applications.needs import Manifest, MemberSettings, Needs, bound_callers
from ...cluster.applications.new_version import lost_messages
from ...cluster.applications.slice_plan import SlicePlan
from ...cluster.model import Trouble
from ..generation import JarStore
from ..session import Session
from . import configured


class SliceRules:
    """See operations/generation.py."""

    def __init__(self, session: Session):
        self.session = session

    def owners(
        self, documents: Sequence[Document], identity: str, running: Collection[str]
    ) -> Sequence[Document]:
        """A previous version shows again when the product has removed its successor."""

        def is_taken_over(other: Document) -> bool:
            is_version = other.id != identity and base(other.id) == base(identity)
            return is_version and set(other.slices).isdisjoint(running)

        return [document for document in documents if not is_taken_over(document)]

    def leftovers(self, documents: Sequence[Document], blueprint: Blueprint) -> list[str]:
        """The versions that it shows have slices that run."""
        return []

    def own_minimum(self, artifact: str) -> int | None:
        return self.session.last.layout.minimums[artifact]

    def role_for(self, plan: SlicePlan) -> str:
        return "OPERATOR" if plan.step == "scale" and not plan.new_minimum else "ADMIN"

    def member_settings(self) -> tuple[list[MemberSettings], dict[str, Trouble]]:
        return configured.member_settings(self.session), {}

    def repositories(self, members: Sequence[str]) -> list[str]:
        return configured.repositories(self.session, members)

    def unmet_needs(self, needs: Needs, jars: JarStore) -> list[Finding]:
        """A slice that runs has its sections, also those that only the environment gives."""
        seen = self.session.last.layout
        starting = [manifest for manifest in needs.manifests if not seen.active(manifest.artifact)]
        return [
            *bound_callers(needs.manifests, needs.called),
            *predictions.missing_sections(starting, needs.migrated, needs.members),
            *predictions.closed_routes(needs.manifests, needs.members),
        ]

    def newer_libraries(self, new: Sequence[Manifest], used: Iterable[Library]) -> list[Finding]:
        return list(predictions.library_conflicts(new, used))

    def unfit_slices(self, new: Iterable[Manifest], active: Iterable[Manifest]) -> list[Finding]:
        return self.session.dialect.unloadable(new)

    def lost_messages(self, replaced: Sections) -> list[str]:
        return list(lost_messages(replaced, has_durable_topics=True))

    def can_open_routes(self) -> bool:
        return False

    def can_share_routes(self) -> bool:
        return False  # it takes the longest prefix, and refuses equal routes

    def can_baseline(self) -> bool:
        return False  # docs/product-rc4.md 9

    def unserved(self, replaced: Sequence[str], has_stand_in: bool) -> Sequence[str]:
        """It refuses a second slice with the same routes, so nothing can stand in."""
        return replaced
