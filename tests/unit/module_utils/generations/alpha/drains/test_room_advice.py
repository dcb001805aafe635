# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A drain that finds no room names only ways that help, and doubles no singleton on its own."""

import contextlib
import re

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    drain,
)
from support.clusters.outcomes import Outcomes
from support.clusters.routed import artifact
from support.plays.readme_plays import ReadmePlays

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_checks")]

LEDGER = artifact("ledger")


class Applications(ReadmePlays):
    """One application for each slice, deployed in this order."""

    def __init__(self, folder, patches, size, counts, **switches):
        self.wanted = counts
        without_topics = {"publishers": "", "subscribers": ""}
        super().__init__(folder, patches, size, share=None, **without_topics, **switches)

    def first_deployment(self):
        for name, count in self.wanted.items():
            self.put_jar(artifact(name))
            self.cluster.deploy(f"{name}-app", **{name: count})

    def forget(self, *members):
        for node in self.cluster.nodes.values():
            for member in members:
                node.routes.forget(member)

    def without_ledger(self):
        return max(set(self.names).difference(self.cluster.hosts("ledger")))

    def refusal(self, member, dry=False, **options):
        with pytest.raises(AetherError) as refused:
            self.drain(dry, name=member, make_room=True, **options)
        assert refused.value.kind == "routes_at_risk"
        return refused.value.message


@pytest.fixture
def applications(tmp_path, monkeypatch):
    with contextlib.ExitStack() as stack:
        yield lambda counts, size=3, **switches: stack.enter_context(
            contextlib.closing(Applications(tmp_path, monkeypatch, size, counts, **switches))
        )


def test_a_singleton_is_not_doubled_and_no_restart_is_advised(applications):
    plays = applications({"cart": 3, "posts": 3, "ledger": 1})
    outcomes = Outcomes(plays)
    before = outcomes.writes()
    message = plays.refusal(plays.without_ledger())
    assert plays.refusal(plays.without_ledger(), dry=True) == message
    outcomes.assert_no_write_since(before)
    assert "ledger may run twice" in message
    assert "rolling_restart" not in message


SITUATIONS = {
    "three applications": ({"cart": 3, "posts": 3, "ledger": 1}, 3, (), ["lost_routes"]),
    "one singleton": ({"cart": 3, "ledger": 1}, 3, (), ["only_instance"]),
    "of five": ({"cart": 5, "posts": 5, "ledger": 1}, 5, (), ["only_instance"]),
    "forgotten": ({"cart": 3, "posts": 3}, 3, ("n1", "n2"), ["rolling_restart"]),
    "both": ({"ledger": 1, "cart": 3}, 3, "others", ["rolling_restart", "only_instance"]),
    "many slices": (dict.fromkeys(("cart", "posts", "tax"), 3), 3, ("n1",), ["lost_routes"]),
    "a slice on two": ({"cart": 3, "posts": 3, "tax": 2}, 3, (), ["lost_routes"]),
}


QUICK = ("three applications", "one singleton", "forgotten")


@pytest.mark.parametrize(
    "situation",
    [pytest.param(name, marks=() if name in QUICK else pytest.mark.slow) for name in SITUATIONS],
)
def test_the_first_advice_gets_the_member_drained(applications, situation):
    counts, size, forgotten, expected = SITUATIONS[situation]
    plays = applications(counts, size, unloads="cart=n1 posts=n2 tax=n3")
    member = plays.without_ledger()
    plays.forget(*([member] if forgotten == "others" else forgotten))
    sentences = plays.refusal(member).split(". ")
    ways = (re.findall("rolling_restart|only_instance|lost_routes", each) for each in sentences)
    advice = next(filter(None, ways))
    assert advice == expected
    if "rolling_restart" in advice:
        plays.change("restart")
    allow = [way for way in advice if way != "rolling_restart"]
    message = plays.drain(name=member, make_room=True, allow=allow)
    assert f"{member} is drained." in message
    failing = set().union(*plays.cluster.unreachable(*counts).values())
    assert failing == ({member} if "Send it no requests" in message else set())
    plays.drain(name=member, state="active")
    assert not plays.cluster.unreachable(*counts)


def test_a_failed_drain_names_a_second_instance_that_cannot_go(applications):
    plays = applications({"cart": 3, "posts": 3, "ledger": 1}, unloads="cart=n1 posts=n2")
    message = plays.refusal(plays.without_ledger(), allow=["only_instance"])
    assert Outcomes(plays).counts()[LEDGER] == 2
    assert "ledger has 2 instances instead of 1" in message
    assert "drain again" not in message
    plays.change("restart")
    assert Outcomes(plays).counts()[LEDGER] == 1


def test_a_drain_that_times_out_takes_the_second_instance_back(applications, monkeypatch):
    def time_out(*_arguments):
        assert len(plays.cluster.hosts("ledger")) == 2
        raise AetherError("not_drained", "The time is over.")

    plays = applications({"cart": 3, "ledger": 1})
    member = plays.without_ledger()
    plays.cluster.set("n1", unloads=f"cart={member}")
    monkeypatch.setattr(drain, "follow_drain", time_out)
    with pytest.raises(AetherError, match="The time is over"):
        plays.drain(name=member, make_room=True, allow=["only_instance"])
    Outcomes(plays).assert_counts({artifact("cart"): 3, LEDGER: 1})
    assert Outcomes(plays).open_notes() == []


def test_the_last_lines_of_a_playbook_name_a_doubled_singleton(applications):
    plays = applications({"cart": 3, "ledger": 1})
    assert "ledger should have one instance, and got a second one at" in plays.change("restart")


@pytest.mark.slow
def test_the_advised_restart_also_helps_while_a_member_is_down(applications):
    plays = applications({"cart": 5, "posts": 5}, 5)
    plays.cluster.stop("n5")
    plays.cluster.wait(lambda: "n5" not in plays.cluster.hosts("cart"), "the entries of n5 to go")
    plays.forget("n1", "n2", "n3")
    assert "rolling_restart" in plays.refusal("n2", allow=["unhealthy", "unsettled"])
    plays.change("restart")
    assert "n2 is drained." in plays.drain(name="n2", make_room=True)
