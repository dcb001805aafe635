# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every finding has its own reason and sentence; the arithmetic agrees with a brute-force model."""

from __future__ import annotations

import random
from dataclasses import replace
from itertools import combinations, product

import pytest
from support.clusters.builders import EVIDENCE, cluster, gone, member, stateless

THREE = ["n1", "n2", "n3"]
FIVE = ["n1", "n2", "n3", "n4", "n5"]


def codes(verdict):
    return {r.code for r in verdict.reasons}


def about(verdict, code):
    return [r for r in verdict.reasons if r.code == code]


def test_a_healthy_cluster_holds_everything():
    verdict = cluster(*[member(n, THREE) for n in THREE])
    assert verdict.reasons == ()
    assert verdict.holds("majority") and verdict.holds("complete") and verdict.agreed
    assert (verdict.needed, verdict.have, verdict.can_lose, verdict.leader) == (2, 3, 1, "n1")
    assert verdict.survives_without == {"n1": True, "n2": True, "n3": True}


@pytest.mark.parametrize("kind", ["down", "hanging", "unauthorized", "not_aether", "error"])
def test_a_member_that_cannot_be_read_is_named_by_what_is_wrong(kind):
    verdict = cluster(member("n1", THREE), member("n2", THREE), gone("n3", kind))
    assert [r.node for r in about(verdict, kind)] == ["n3"]
    assert verdict.holds("majority") and not verdict.holds("complete")
    assert (verdict.have, verdict.can_lose) == (2, 0)
    assert verdict.survives_without == {"n1": False, "n2": False}


def test_two_of_three_down_is_a_lost_majority_though_the_survivor_says_it_is_well():
    verdict = cluster(member("n1", THREE), gone("n2"), gone("n3"))
    assert {"lost_majority", "no_quorum", "down"} <= codes(verdict)
    assert not verdict.holds("majority") and verdict.can_lose == 0 and not verdict.quorate


def test_the_sentence_of_the_majority_names_only_unhealthy_members():
    five = ["n1", "n2", "n3", "n4", "n5"]
    verdict = replace(
        cluster(*(member(i, five) for i in five[:2]), *(gone(i) for i in five[2:])),
        baseline=tuple(five),
    )
    lonely = replace(
        cluster(*(member(i, five, cluster_size=3) for i in five[:2]), *(gone(i) for i in five[2:])),
        baseline=tuple(five),
    )
    assert (
        "Unhealthy: n1, n2, n3, n4, n5." in about(verdict, "lost_majority")[0].sentence
    )  # none of them has a quorum
    assert "Unhealthy: n3, n4, n5." in about(lonely, "lost_majority")[0].sentence


def test_nobody_has_a_leader():
    verdict = cluster(*[member(n, THREE, leader=None) for n in THREE])
    assert (
        not verdict.holds("majority")
        and len(about(verdict, "no_leader")) == 3
        and verdict.leader is None
    )
    assert verdict.quorate, "leadership is judged apart"


def test_ready_but_empty():
    verdict = cluster(member("n1", THREE), member("n2", THREE), stateless("n3", THREE))
    (reason,) = about(verdict, "no_state")
    assert reason.node == "n3" and "blueprint org.example:shop:1.0.0" in reason.sentence
    assert verdict.have == 2 and verdict.holds("majority") and not verdict.holds("complete")


def test_a_right_leader_and_a_full_list_do_not_make_up_for_missing_blueprints():
    verdict = cluster(
        member("n1", THREE), member("n2", THREE), member("n3", THREE, evidence=EVIDENCE[1:])
    )
    assert [r.node for r in about(verdict, "no_state")] == ["n3"]


def test_state_on_one_member_outweighs_emptiness_on_many():
    verdict = cluster(
        stateless("n1", THREE), stateless("n2", THREE), member("n3", THREE, leader="n3")
    )
    assert verdict.with_state == ("n3",)
    assert not verdict.holds("majority")  # one healthy member of the three in its list


def test_an_extra_or_different_entry_is_said_in_words():
    other = (("blueprint org.example:shop:1.0.0", "3 slices"), ("threshold x", "1/2"))
    verdict = cluster(member("n1", THREE), member("n2", THREE), member("n3", THREE, evidence=other))
    (reason,) = about(verdict, "no_state")
    assert (
        "differs from the others in blueprint org.example:shop:1.0.0, threshold" in reason.sentence
    )


def test_two_leaders_break_the_majority():
    verdict = cluster(
        *[member(n, FIVE) for n in FIVE[:3]], *[member(n, FIVE, leader="n4") for n in FIVE[3:]]
    )
    assert about(verdict, "two_leaders") and not verdict.holds("majority") and not verdict.agreed
    assert "n4 names n4" in about(verdict, "two_leaders")[0].sentence
    tie = cluster(member("n1", THREE), member("n2", THREE, leader="n2"), gone("n3"))
    assert tie.leader is None and tie.have == 0


def test_a_leader_that_is_dead():
    verdict = cluster(gone("n1"), member("n2", THREE), member("n3", THREE))
    assert [r.node for r in about(verdict, "dead_leader")] == ["n2", "n3"]
    assert not verdict.holds("majority") and verdict.leader is None


def test_split_views():
    verdict = cluster(
        member("n1", FIVE, peers=frozenset(FIVE[:3])), *[member(n, FIVE) for n in FIVE[1:]]
    )
    assert [r.node for r in about(verdict, "split_views")] == ["n1"]
    assert "n4, n5" in about(verdict, "split_views")[0].sentence and not verdict.agreed


def test_a_member_cut_off_is_not_counted_and_not_needed():
    verdict = cluster(
        *[member(n, FIVE) for n in FIVE[:4]], member("n5", FIVE, peers=frozenset(["n5"]))
    )
    assert [r.node for r in about(verdict, "no_quorum")] == ["n5"]
    assert verdict.holds("majority") and verdict.have == 4


@pytest.mark.parametrize("differs", [dict(node_id="x9"), dict(leader="x9")])
def test_a_member_of_another_cluster(differs):
    verdict = cluster(
        member("n1", THREE), member("n2", THREE), member("n3", THREE, **differs), ids=THREE
    )
    assert about(verdict, "foreign") and not verdict.holds("complete") and verdict.holds("majority")


def test_nothing_to_compare_state_by_is_said_and_blocks_nothing():
    verdict = cluster(*[member(n, THREE, evidence=()) for n in THREE])
    assert (
        verdict.state_evidence == "none"
        and codes(verdict) == {"state_evidence_none"}
        and verdict.holds("complete")
    )


def test_without_evidence_the_lifecycle_list_still_tells():
    verdict = cluster(
        member("n1", THREE, evidence=()),
        member("n2", THREE, evidence=()),
        stateless("n3", THREE),
    )
    assert [r.node for r in about(verdict, "no_state")] == ["n3"]


def test_nobody_answers():
    verdict = cluster(*[gone(n) for n in THREE])
    assert not verdict.holds("majority") and verdict.needed == 2 and verdict.with_state == ()


def test_nobody_has_formed_yet():
    verdict = cluster(
        *[
            member(
                n,
                THREE,
                ready=False,
                leader=None,
                lifecycle={},
                evidence=(),
                peers=frozenset([n]),
            )
            for n in THREE
        ]
    )
    assert "no member shows any state" in about(verdict, "no_state")[0].sentence
    assert not verdict.holds("majority")


def test_a_single_node():
    verdict = cluster(member("n1", ["n1"]))
    assert verdict.holds("complete") and verdict.can_lose == 0


def test_growing_before_the_lists_are_rolled():
    """Three members in sync have lists of three, a fourth is out of sync: one may go, not two."""
    four = ["n1", "n2", "n3", "n4"]
    founders = [
        member(n, THREE, peers=frozenset(four), lifecycle={i: "ON_DUTY" for i in four})
        for n in THREE
    ]
    seen = cluster(*founders, stateless("n4", four))
    assert replace(seen, without=("n2",)).holds("majority")
    assert not replace(seen, without=("n2", "n3")).holds("majority")
    assert seen.needed == 2


def test_the_baseline_remembers_who_had_state():
    seen = cluster(
        *[member(n, FIVE) for n in FIVE[:3]], stateless("n4", FIVE), stateless("n5", FIVE)
    )
    assert replace(seen, without=("n3",)).holds("majority")
    refused = replace(seen, baseline=tuple(FIVE), without=("n3",))
    assert not refused.holds("majority")
    assert "2 of 5 members in sync" in about(refused, "would_not_survive")[0].sentence


# --- one member that lies -------------------------------------------------------------------------


def test_a_single_member_does_not_lower_what_is_needed():
    liar = member("n5", FIVE, leader="n5", cluster_size=1, core_nodes=frozenset(["n5"]))
    alone = cluster(*[gone(n) for n in FIVE[:4]], liar)
    assert alone.needed == 3 and not alone.holds("majority")
    beside = cluster(member("n1", FIVE), gone("n2"), gone("n3"), member("n4", FIVE), liar)
    assert beside.needed == 3


def test_a_single_member_that_names_itself_leader_breaks_no_majority():
    verdict = cluster(member("n1", THREE), member("n2", THREE), member("n3", THREE, leader="n3"))
    assert (
        verdict.leader == "n1"
        and verdict.have == 2
        and verdict.holds("majority")
        and not verdict.holds("complete")
    )
    assert verdict.survives_without == {"n1": False, "n2": False, "n3": True}, (
        "it is not counted on"
    )


@pytest.mark.parametrize("leader", [gone("n1", "not_aether"), member("x9", THREE, name="n1")])
def test_a_leader_whose_answers_make_no_sense_still_leads(leader):
    verdict = cluster(leader, member("n2", THREE), member("n3", THREE), ids=THREE)
    assert (
        verdict.leader == "n1"
        and verdict.holds("majority")
        and not verdict.holds("complete")
        and verdict.can_lose == 0
    )


def test_only_the_endpoint_of_a_member_speaks_for_it():
    liar = member("n2", THREE, name="n1", endpoint="http://n1:8080", leader=None, ready=False)
    seen = cluster(
        liar, member("n2", THREE, leader="n3"), member("n3", THREE, leader="n3"), ids=THREE
    )
    assert seen.view("n2").endpoint == "http://n2:8080" and seen.view("n1") is None
    assert seen.holds("majority") and seen.have == 2
    down = cluster(liar, gone("n2"), member("n3", THREE, leader="n3"), ids=THREE)
    assert not down.view("n2").answers


# --- the arithmetic against a brute-force model ---------------------------------------------------


def every_model(size):
    """Every cluster of this size in which everybody who runs sees everybody who runs.

    The lists of peers may differ in length, some have no state, and some are not ready.
    """
    ids = FIVE[:size]
    for running in some_of(ids):
        for full, lengths in product(
            some_of(running), product(range(1, size + 1), repeat=len(running))
        ):
            for unready in [(), *some_of(running)]:
                yield ids, running, full, dict(zip(running, lengths)), set(unready)


def some_of(ids):
    """Every choice of at least one."""
    return [list(chosen) for count in range(1, len(ids) + 1) for chosen in combinations(ids, count)]


def random_model(chance, size):
    """Most nodes run, are ready and have state, or there would seldom be a majority to lose."""

    def most(ids):
        return sorted(chance.sample(ids, max(chance.randint(1, len(ids)) for _ in range(3))))

    ids = ["n%d" % i for i in range(1, size + 1)]
    running = most(ids)
    lengths = {node: chance.choice([size, chance.randint(1, size)]) for node in running}
    return ids, running, most(running), lengths, set(running) - set(most(running))


@pytest.fixture(scope="module")
def models():
    """Each with its verdict. Small ones come first: if one fails, it is easy to read."""
    chance = random.Random(4711)
    found = [model for size in (1, 2, 3) for model in every_model(size)]
    found += [random_model(chance, size) for size in (4, 5, 6, 7) for _ in range(300)]
    return [(model, observe(model)) for model in found]


def observe(model):
    ids, running, full, lists, unready = model
    views = []
    for node in ids:
        if node not in running:
            views.append(gone(node))
            continue
        values = dict(
            peers=frozenset(running),
            cluster_size=lists[node],
            ready=node not in unready,
            leader=full[0],
            lifecycle={i: "ON_DUTY" for i in running},
        )
        views.append(
            member(node, ids, **values)
            if node in full
            else stateless(node, ids, **dict(values, lifecycle={node: "ON_DUTY"}, leader=None))
        )
    return cluster(*views, ids=ids)


def brute_has_quorum(model, node, lost=()):
    """Counts itself and every other that runs, is ready and is not lost."""
    ids, running, full, lists, unready = model
    heads = 1
    for other in running:
        if other != node and other not in lost and other not in unready:
            heads += 1
    return heads * 2 > lists[node]


def brute_survives(model, lost):
    ids, running, full, lists, unready = model
    rest = [n for n in full if n not in lost and brute_has_quorum(model, n)]
    if not rest or len(rest) * 2 <= len(full):
        return False
    return all(brute_has_quorum(model, n, lost) for n in rest)


def test_who_has_quorum_and_state_is_what_a_headcount_says(models):
    for model, verdict in models:
        ids, running, full, lists, unready = model
        assert sorted(verdict.with_state) == full, model
        quorate = {node for node in running if verdict.members[node].has_quorum}
        assert quorate == {node for node in running if brute_has_quorum(model, node)}, model
        assert not any(verdict.members[node].healthy for node in set(ids) - set(running)), model


def test_surviving_a_loss_is_what_a_headcount_says(models):
    chance = random.Random(23)
    for model, _verdict in models:
        lost = chance.sample(model[0], chance.randint(1, len(model[0])))
        verdict = replace(observe(model), without=tuple(sorted(lost)))
        assert ("would_not_survive" not in codes(verdict)) == brute_survives(model, lost), (
            model,
            lost,
        )


def test_the_margin_is_the_largest_loss_survived_whoever_it_is(models):
    for model, verdict in models:
        running = model[1]
        expected = 0
        for count in range(1, len(running)):
            if not all(brute_survives(model, lost) for lost in combinations(running, count)):
                break
            expected = count
        assert verdict.can_lose == expected, model
        assert verdict.survives_without == {n: brute_survives(model, {n}) for n in running}, model


def test_complete_never_holds_without_the_majority(models):
    for model, verdict in models:
        assert verdict.holds("majority") or not verdict.holds("complete"), model
        assert verdict.quorate or not verdict.holds("majority"), model


@pytest.mark.parametrize("size", range(1, 8))
def test_with_equal_lists_the_majority_is_the_textbooks(size):
    ids = ["n%d" % i for i in range(1, size + 1)]
    for running in range(size + 1):
        up = ids[:running]
        views = [
            member(n, ids, peers=frozenset(up), lifecycle={i: "ON_DUTY" for i in up})
            if n in up
            else gone(n)
            for n in ids
        ]
        assert cluster(*views).holds("majority") == (running > size / 2)


# --- two nodes with one id ------------------------------------------------------------------------


def answering_as_n2(uptime):
    """n2 answers at its own endpoint, up for 1000 s, and at that of n3."""
    other = member("n2", THREE, name="n3", endpoint="http://n3:8080", uptime=uptime)
    own = [member("n1", THREE, uptime=9), member("n2", THREE, uptime=1000)]
    return cluster(*own, other, ids=THREE)


def test_two_nodes_with_one_id_are_told_from_one_at_two_addresses_by_their_uptime():
    (reason,) = about(answering_as_n2(40), "runs_twice")
    assert reason.node == "n2" and reason.blocks == ("complete",)
    assert reason.sentence.startswith("n2 runs twice, at http://n2:8080 and at http://n3:8080. ")
    found = codes(answering_as_n2(1001))
    assert "wrong_id" in found and "runs_twice" not in found
    # Two addresses are interchanged: nobody runs twice.
    swapped = [member("n2", THREE, name="n1", uptime=9), member("n1", THREE, name="n2", uptime=900)]
    assert "runs_twice" not in codes(cluster(*swapped, member("n3", THREE), ids=THREE))
