# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What status.yml names as needing attention, and that the play it names has something to do."""

from __future__ import annotations

import re

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    FILTER_MISSING,
    FILTER_OUTDATED,
    FILTER_PROBLEMS,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.report import status_table
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan.comparison import (  # noqa: E501
    merged,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import attention
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status.attention import (
    attention_lines,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status.member_advice import (  # noqa: E501
    of_members,
    without_effects,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keepers import report_from
from support.clusters.builders import cluster, gone, member
from support.plays.status_results import SAVED

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]


def of(everyone, ids=None, **differs):
    """A healthy cluster, but for the views or fields that differ."""
    views = [
        member(i, everyone, **d) if isinstance(d := differs.get(i, {}), dict) else d
        for i in everyone
    ]
    return cluster(*views, *(gone(i) for i in ids or () if i not in everyone), ids=ids)


def to_fix(observation, slices=(), keepers=None):
    members = of_members(observation, ())
    return advised(attention.needs_attention(observation, members, slices, (), keepers))


def advised(found):
    return attention.with_plays(found)


def of_slices(observation):
    return attention.of_slices(observation, {}, {}, False)


def plays(observation, **more):
    """Each play that is named, with the words of its sentences that are ids."""
    found = {}
    for finding in to_fix(observation, **more):
        found.setdefault(finding.play, set()).update(re.findall(r"\bn\d\b", finding.sentence))
    return found


def test_a_lost_majority_is_started_or_recovered():
    lost = of(FIVE, n3=gone("n3"), n4=gone("n4"), n5=gone("n5"))
    assert plays(lost) == {"site": set(FIVE)}
    third_is_up = advised(of_members(lost, hosts_up=["n3"]))
    assert third_is_up[-1].play == "recover -e aether_remove=n4,n5 -e aether_remove_dead=true"
    # The members may run: nobody can tell.
    hidden = of(THREE, n2=gone("n2", "unauthorized"), n3=gone("n3", "unauthorized"))
    assert plays(hidden) == {"": {"n2", "n3"}}


def test_keepers_that_do_not_save():
    healthy, saved = of(THREE), {i: report_from(SAVED) for i in THREE}
    assert plays(healthy, keepers=saved) == plays(healthy) == {}
    assert plays(healthy, keepers=dict(saved, n2=report_from(dict(SAVED, trouble=True)))) == {
        "keeper": {"n2"}
    }
    assert plays(
        healthy, keepers=dict(saved, n2=report_from(dict(SAVED, confirmed_seconds_ago=900)))
    ) == {"keeper": {"n2"}}
    assert plays(healthy, keepers={"n1": saved["n1"]}) == {"keeper": {"n2", "n3"}}
    assert plays(healthy, keepers={i: report_from({"cluster": "aether"}) for i in THREE}) == {}, (
        "an empty cluster has nothing to save"
    )
    # A host that is down has no keeper either, and without a majority no member may restart.
    assert plays(of(THREE, n2=gone("n2")), keepers={i: saved[i] for i in ("n1", "n3")}) == {
        "site": {"n2"}
    }
    lost = of(THREE, n1=gone("n1"), n2=gone("n2"))
    assert not {"rolling_restart", "keeper"} & set(plays(lost, keepers={}))


CART = "org.example:cart:1.0.0"


def running(states, wanted, ids=THREE, **differs):
    """A cluster with instances of the cart: node -> state."""
    placed = tuple(Instance(CART, n, state, "no database") for n, state in states.items())
    of_slice = {"instances": placed, "targets": {CART: wanted}, **differs}
    return of(ids, **{i: of_slice for i in ids})


@pytest.mark.parametrize(
    ("observation", "play", "part"),
    [
        (running({"n1": "ACTIVE"}, 3), "", "1 of 3 instances active"),
        (running({"n1": "ACTIVE", "n2": "LOADED"}, 2), "", "(LOADED on n2)"),
        (running({"n1": "ACTIVE", "n2": "LOADING"}, 2), "", "Run status again then."),
        (
            running(dict.fromkeys(THREE, "ACTIVE"), 5),
            "scale_slices -e aether_artifact=%s -e aether_instances=3" % CART,
            "Add nodes, or want fewer.",
        ),
    ],
)
def test_slices_have_the_play_that_helps(observation, play, part):
    (found,) = advised(of_slices(observation))
    assert found.play == play and part in found.sentence


def test_slices_count_when_the_members_are_well():
    waiting = of_slices(running({"n1": "ACTIVE"}, 2))
    assert [*plays(of(THREE), slices=waiting)] == [""]
    assert plays(of(THREE, n3=gone("n3")), slices=waiting) == {"site": {"n3"}}
    assert of_slices(running(dict.fromkeys(THREE, "ACTIVE"), 3)) == []


@pytest.mark.parametrize("cause", ["not_added", "not_replaced", "not_removed", "former_addresses"])
def test_a_missing_filter_is_told_after_what_keeps_site_from_loading_it(cause):
    kinds = {"n1": FILTER_MISSING, "n2": FILTER_OUTDATED}
    missing, outdated = merged(
        Finding("firewall", FILTER_PROBLEMS[kind], node=node, evidence=kind)
        for node, kind in kinds.items()
    )
    other = Finding(cause, "The members differ.")
    assert without_effects([missing, outdated, other]) == [other, missing]
    assert without_effects([missing, outdated]) == [missing, outdated]


def test_keepers_that_are_about_to_restore_the_state():
    late = {i: report_from(dict(SAVED, confirmed_seconds_ago=900)) for i in THREE}
    (found,) = to_fix(of(THREE, **{i: {"evidence": ()} for i in THREE}), keepers=late)
    assert found.play == "restore_state" and "restore it" in found.sentence


def test_summary_of_nine_members_has_a_line_for_each():
    nine = [f"n{number}" for number in range(1, 10)]
    table = status_table(of(nine, n4=gone("n4"), n9={"ready": False}))
    assert len(table) == 1 + 9 + 2 and max(map(len, table)) < 80
    assert table[-1] == "7 of 9 healthy, 5 needed; can lose 2; leader n1"


def test_each_command_stands_once_below_what_it_fixes():
    found = [
        Finding("down", "n2 is down.", play="site"),
        Finding("unauthorized", "The key is wrong.", play=""),
        Finding("down", "n3 is down.", play="site"),
    ]
    assert attention_lines(found, "ansible-playbook -i x") == [
        "",
        "Needs attention:",
        "- n2 is down.",
        "- n3 is down.",
        "    ansible-playbook -i x pragmatica.aether.site",
        "- The key is wrong.",
        "    No playbook fixes this.",
    ]
    assert attention_lines([], "ansible-playbook") == []


def test_a_long_sentence_is_wrapped_and_its_command_is_not():
    sentence = (
        "org.example:" + "a-long-name-" * 4 + "x:1.0.0 does not start. " + "It says why. " * 9
    )
    _empty, _head, *lines, command = attention_lines(
        [Finding("", sentence, play="site")], "x" * 100
    )
    assert len(lines) == 3 and max(map(len, lines)) <= 78
    assert " ".join(lines).split() == ["-", *sentence.split()]
    assert command.endswith("x pragmatica.aether.site")


@pytest.mark.parametrize(
    ("kinds", "said"),
    [
        (["tls"] * 3, "MAJORITY UNKNOWN: 3 cannot be asked"),
        (["unauthorized", "unauthorized", "down"], "MAJORITY UNKNOWN: 2 cannot be asked"),
        (["out_of_reach", "tls", "hanging"], "MAJORITY UNKNOWN: 2 cannot be asked"),
        (["tls", "down", "down"], "NO MAJORITY"),
    ],
)
def test_members_that_cannot_be_asked_are_not_taken_for_down(kinds, said):
    look = cluster(*(gone("n%d" % number, kind) for number, kind in enumerate(kinds, 1)))
    assert "(%s)" % said in status_table(look)[-1]
