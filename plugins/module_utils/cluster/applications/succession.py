# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which running blueprint does a new one replace, and which slices run in another version?

A new version of a blueprint usually has a new id, such as org.example:shop:1.1.0. Aether would take
that, but each new leader schedules the slices of all listed blueprints, also of old versions. So
the new version gets the id that runs, although Aether's own rollback needs two.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from ...basics.names import base, version_of
from .blueprint_text import renamed_in
from .blueprints import Blueprint, Document, from_toml


def running_version(
    blueprint: Blueprint, documents: Sequence[Document], running: Collection[str]
) -> Document | None:
    """The version of the same application that runs now. ``running``: slices that are wanted."""
    names = {base(s.artifact) for s in blueprint.slices}
    versions = [
        d for d in documents if base(d.id) == base(blueprint.id) and set(d.slices) & set(running)
    ]
    return max(
        versions,
        key=lambda d: (d.id == blueprint.id, len(names & set(map(base, d.slices)))),
        default=None,
    )


def slice_owners(
    documents: Sequence[Document], identity: str, running: Collection[str]
) -> list[Document]:
    """Leave out the other versions of the blueprint ``identity`` of which no slice runs.

    A previous version shows again when Aether has removed its successor.
    """

    def is_taken_over(other: Document) -> bool:
        is_version = other.id != identity and base(other.id) == base(identity)
        return is_version and set(other.slices).isdisjoint(running)

    return [document for document in documents if not is_taken_over(document)]


def superseded(documents: Sequence[Document], running: Collection[str]) -> dict[str, str]:
    """Blueprints whose slices another version of their id has taken over -> that one.

    They stay listed (docs/product.md 9). ``running``: slices with instances.
    """

    def rank(document: Document) -> tuple[bool, Any]:
        return set(document.slices) <= set(running), version_of(document.id)

    def has_taken(new: Document, old: Document) -> bool:
        shared = set(map(base, new.slices)) & set(map(base, old.slices))
        runs_on = {base(artifact) for artifact in old.slices if artifact in running} - shared
        return base(new.id) == base(old.id) and bool(shared) and not runs_on

    ranked = sorted(documents, key=rank)
    return {
        old.id: new.id
        for number, old in enumerate(ranked, 1)
        for new in ranked[number:]
        if has_taken(new, old)
    }


def as_running(documents: Sequence[Document], wanted: Collection[str]) -> list[Document]:
    """With the versions that the cluster wants: its rollback of a slice changes no blueprint."""
    named = {artifact for d in documents for artifact in (*d.slices, *d.dependencies)}
    instead = {base(artifact): artifact for artifact in wanted if artifact not in named}
    found = []
    for document in documents:
        back = {a: instead[base(a)] for a in document.slices if base(a) in instead}
        slices = {back.get(a, a): count for a, count in document.slices.items()}
        found.append(replace(document, slices=slices, rolled_back=back))
    return found


def with_id(blueprint: Blueprint, identity: str) -> Blueprint:
    """The same blueprint under another id, with the rest of its text as it is.

    Raises ValueError if its text has the id in an unusual form.
    """
    if identity == blueprint.id:
        return blueprint
    found = from_toml(renamed_in(blueprint.text, "id", {blueprint.id: identity}))[0]
    if found is None or found.id != identity:
        raise ValueError('Write the id of the blueprint as id = "%s".' % blueprint.id)
    return found
