# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members may stay connected to a dead node for good. Its heap, as the leader shows it, tells."""

from __future__ import annotations

from types import SimpleNamespace

from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import dead_nodes
from support.clusters.builders import cluster, gone, member

FIVE = ["n1", "n2", "n3", "n4", "n5"]


def test_a_node_is_dead_when_its_heap_stands_still_and_that_of_others_does_not(monkeypatch):
    monkeypatch.setattr(dead_nodes, "SILENT_AFTER", 0)
    look = cluster(*[member(i, FIVE) for i in FIVE[:2]], *map(gone, FIVE[2:]))

    def peers(*running):
        """Of n1. The heaps of ``running`` change."""
        answers = [{node: 1 for node in ("n1", "n2", "n4")}]
        answers.append({**answers[0], **dict.fromkeys(running, 2)})

        def told(*_given):
            return [{"node": node, "heap_used": used} for node, used in answers.pop(0).items()]

        monkeypatch.setattr(v1, "metrics", told)
        seen = dead_nodes.without_dead(
            SimpleNamespace(client=None, dialect=v1, endpoint_of=str), look, FIVE[3:]
        )
        return sorted(seen.views[0].peers)

    assert peers("n1") == FIVE, "the leader hears nobody now"
    assert peers("n1", "n2") == FIVE[:3]
    assert peers("n1", "n2", "n4") == FIVE[:4], "n4 runs"


def test_nobody_is_asked_without_a_leader_or_without_a_connection_to_the_dead():
    for differs in ({"leader": "n5"}, {"peers": frozenset(FIVE[:2])}):
        look = cluster(*[member(i, FIVE, **differs) for i in FIVE[:2]], *map(gone, FIVE[2:]))
        assert dead_nodes.without_dead(None, look, FIVE[3:]) is look
