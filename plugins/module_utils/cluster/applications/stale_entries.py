# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which stale entries of instances do harm, and whose restart removes them (docs/product.md 5)."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ..look import Layout, Look

Place = tuple[str, str]  # (artifact, node)
BLOCKED = "The leader starts no %s on %s, where it has the stale entry of an unloaded instance."


def harmful(stale: Collection[Place], layout: Layout) -> list[Place]:
    """Find the stale entries that keep a wanted instance from starting.

    That of a previous version does not, nor one beside as many instances as are wanted.
    """
    return _below(layout.targets, stale, layout)


def below_minimum(stale: Collection[Place], layout: Layout, held: Mapping[str, int]) -> list[Place]:
    """Find the stale entries of slices that run less often than their blueprint's minimum."""
    minimums = {artifact: layout.minimums.get(artifact) or 1 for artifact in layout.targets}
    return _below({**minimums, **held}, stale, layout)


def _below(counts: Mapping[str, int], stale: Collection[Place], layout: Layout) -> list[Place]:
    def lacks_instances(artifact: str) -> bool:
        running = [node for node in layout.active(artifact) if (artifact, node) not in stale]
        return len(running) < counts.get(artifact, 0)

    return sorted((artifact, node) for artifact, node in stale if lacks_instances(artifact))


def blocking(unloaded: Mapping[Place, Collection[str]], look: Look) -> list[Place]:
    """Find the entries of unloaded instances that leave the leader no room for a wanted one."""
    layout = look.layout
    counted = [
        (artifact, node)
        for (artifact, node), members in unloaded.items()
        if look.witness.id in members and node in layout.on_duty
    ]

    def has_room(artifact: str) -> bool:
        without_instance = layout.on_duty.difference(layout.hosts[artifact])
        return any((artifact, node) not in counted for node in without_instance)

    return [
        (artifact, node) for artifact, node in harmful(counted, layout) if not has_room(artifact)
    ]


def long_blocking(
    unloaded: Mapping[Place, Collection[str]], look: Look
) -> dict[Place, Collection[str]]:
    """Keep the blocking entries that are so old that the look leaves them out."""
    return {
        (artifact, node): unloaded[artifact, node]
        for artifact, node in blocking(unloaded, look)
        if node not in look.layout.hosts[artifact]
    }


def shown_by_all(shown_by: Mapping[Place, Collection[str]], look: Look) -> list[Place]:
    """Find the entries that any next leader removes when their node restarts."""
    return [place for place, members in shown_by.items() if set(look.reliable_ids) <= set(members)]


def members_to_restart(shown_by: Mapping[Place, Collection[str]], look: Look) -> set[str]:
    """Choose a member for each harmful entry that the leader counts.

    If only some members have the entry, its node could get it back from them after a restart. So
    those restart in turn, the oldest first.
    """
    counted = [place for place, members in shown_by.items() if look.witness.id in members]
    unanimous = shown_by_all(shown_by, look)
    chosen = set()
    for artifact, node in harmful(counted, look.layout):
        if (artifact, node) in unanimous:
            chosen.add(node)
        else:
            members = sorted(shown_by[artifact, node])
            chosen.add(max(members, key=lambda member: look.uptimes.get(member, 0)))
    return chosen
