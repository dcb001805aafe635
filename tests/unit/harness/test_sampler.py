# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The witness of the plays finds a majority that is lost."""

from __future__ import annotations

import time

from sampler import Sampler, judge
from simnode.testing import SimCluster

THREE = ("n1", "n2", "n3")
SLICE = '[[slices]]\nartifact = "org.example:cart:1.0.0"\ninstances = 2\n'
BLUEPRINT = 'id = "org.example:shop:1.0.0"\n' + SLICE
DOWN = {"answers": False, "why": "ConnectionRefusedError"}


def member(
    name,
    peers=THREE,
    leader="n1",
    size=3,
    lifecycle=THREE,
    blueprints=("shop",),
    warning=0.7,
    ready=True,
):
    """Facts of a healthy member of a three-node cluster, unless told otherwise."""
    return {
        "answers": True,
        "ready": ready,
        "node": name,
        "leader": leader,
        "peers": sorted(peers),
        "size": size,
        "lifecycle": sorted(lifecycle),
        "evidence": {
            "blueprints": [[b, 2] for b in blueprints],
            "slices": [[b + "-slice", 2] for b in blueprints],
            "thresholds": {"cpu.usage": {"warning": warning, "critical": 0.9}},
        },
    }


def empty(name, lifecycle=None, **more):
    """Facts of a member that came up without state."""
    return member(name, leader=None, lifecycle=lifecycle or [name], blueprints=(), **more)


def timeline(seconds, **members):
    """``members``: name -> {second: facts from then on}. A sample every 0.2 s."""
    entries = {
        name: [{"from": float(when), "reads": 1, "facts": facts} for when, facts in story.items()]
        for name, story in members.items()
    }
    return {"first": 0.0, "last": float(seconds), "interval": 0.2, "marks": [], "members": entries}


def healthy(*names):
    return {name: {0: member(name)} for name in names}


def test_a_quiet_cluster_keeps_its_majority_and_its_leader():
    report = judge(timeline(10, **healthy(*THREE)))
    assert report["majority_kept"] is True
    assert report["baseline"] == list(THREE)
    assert report["samples"] == 51
    assert (
        report["majority_breaches"] == report["leaderless_spells"] == report["leader_changes"] == []
    )
    assert report["max_leaderless_seconds"] == 0.0


def test_two_of_three_dead_is_a_breach_although_the_survivor_still_believes():
    report = judge(
        timeline(20, **healthy("n1"), n2={0: member("n2"), 5: DOWN}, n3={0: member("n3"), 8: DOWN})
    )
    assert report["majority_kept"] is False
    (breach,) = report["majority_breaches"]
    assert (breach["from"], breach["to"], breach["seconds"]) == (8.0, 20.0, 12.0)
    assert breach["why"] == "n1 had state and no quorum"


def test_rolling_on_over_members_without_state_is_a_breach_even_when_all_agree_in_the_end():
    lost = {
        name: {0: member(name), 5 + number: empty(name, lifecycle=THREE)}
        for number, name in enumerate(THREE)
    }
    report = judge(timeline(30, **lost))
    assert report["majority_kept"] is False
    assert report["majority_breaches"][0]["from"] == 6.0
    assert report["majority_breaches"][0]["to"] == 30.0


def test_a_simulated_cluster_that_loses_its_leader_and_then_its_majority():
    factor = 0.2
    with SimCluster(3, time_factor=factor) as cluster:
        cluster.start_all()
        cluster.post("n1", "/api/blueprint", BLUEPRINT)
        cluster.wait(
            lambda: all(cluster.get(n, "/api/slices").get("slices") for n in cluster.ids),
            "the slices",
        )
        with Sampler(cluster.endpoints, time_factor=factor) as kept:
            kept.mark("the leader stops")
            cluster.stop("n1")
            cluster.wait(
                lambda: cluster.get("n2", "/api/status")["leader"] == "n2", "the next leader"
            )
            time.sleep(0.5)
        assert kept.report["baseline"] == list(THREE)
        assert kept.report["majority_kept"] is True, kept.table()
        assert 8 <= kept.report["max_leaderless_seconds"] <= 25, kept.table()
        assert [(c["before"], c["after"]) for c in kept.report["leader_changes"]] == [
            ("n1", "n2")
        ], kept.table()
        with Sampler(cluster.endpoint_list(), time_factor=factor) as lost:
            cluster.kill("n3")
            time.sleep(1.5)
        assert lost.report["baseline"] == ["n2", "n3"]
        assert lost.report["majority_kept"] is False, lost.table()
        assert "n2 had state and no quorum" in [
            breach["why"] for breach in lost.report["majority_breaches"]
        ]
