# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The dialect runbook: no ids, no leader, no lifecycle, no lists. What is judged then?"""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.report import status_table
from hypothesis import given
from hypothesis import strategies as st
from support.clusters.builders import cluster, gone, member

THREE = ["n1", "n2", "n3"]
FIVE = ["n1", "n2", "n3", "n4", "n5"]


def told(node, everyone, **differs):
    """What a member says by the runbook's API, of ``everyone`` it is connected to."""
    values = dict(
        leader=None,
        cluster_size=0,
        core_nodes=frozenset(),
        lifecycle={},
        evidence=(),
        has_lifecycle=False,
        has_leader=False,
        has_lists=False,
    )
    return member(node, everyone, **dict(values, **differs))


def codes(verdict):
    return {r.code for r in verdict.reasons}


def test_a_healthy_cluster_is_complete_without_leader_and_state():
    verdict = cluster(*[told(n, THREE) for n in THREE])
    assert verdict.holds("complete") and codes(verdict) <= {"state_evidence_none"}
    assert (verdict.needed, verdict.have, verdict.can_lose) == (2, 3, 1)
    assert verdict.survives_without == {"n1": True, "n2": True, "n3": True}
    assert status_table(verdict)[-1] == "3 of 3 healthy, 2 needed; can lose 1"


def test_a_survivor_of_three_is_not_believed():
    """It may go on saying ``quorum: true`` for two minutes."""
    verdict = cluster(told("n1", THREE), gone("n2"), gone("n3"))
    assert not verdict.holds("majority") and {"lost_majority", "no_quorum"} <= codes(verdict)


def test_views_that_differ_are_split():
    verdict = cluster(told("n1", THREE), told("n2", THREE), told("n3", ["n1", "n3"]))
    assert [r.node for r in verdict.reasons if r.code == "split_views"] == ["n3"]
    assert verdict.holds("majority") and not verdict.holds("complete")


def test_a_member_that_says_it_has_no_quorum_is_not_ready():
    verdict = cluster(told("n1", THREE), told("n2", THREE), told("n3", THREE, ready=False))
    assert "not_ready" in codes(verdict) and not verdict.holds("complete")


@given(st.integers(3, 7), st.sets(st.integers(1, 7)), st.sets(st.integers(1, 7)))
def test_survival_is_a_matter_of_counting(size, down, lost):
    everyone = ["n%d" % i for i in range(1, size + 1)]
    down, lost = (
        {"n%d" % i for i in down} & set(everyone),
        {"n%d" % i for i in lost} & set(everyone),
    )
    up = [n for n in everyone if n not in down]
    seen = cluster(*[told(n, up) if n in up else gone(n) for n in everyone])
    verdict = seen
    assert verdict.holds("majority") == (2 * len(up) > size)
    expected = 2 * len(set(up) - lost) > size
    assert verdict.survives(lost) == expected
