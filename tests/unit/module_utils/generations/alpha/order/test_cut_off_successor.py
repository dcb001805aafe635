# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A replacement at a new address, on simulated nodes that do cut the new node off."""

import contextlib

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    drain,
    plan_info,
    quorum_check,
)
from support.plays.simulated_plays import April

GRACEFUL = {"graceful": {"mark": "/mark", "timeout": 0}}
NEVER = 1e6
REAL_SECONDS = 19 / 0.03  # the steps do not run quicker on quick nodes


@pytest.fixture
def moved(tmp_path, monkeypatch):
    """Return a cluster in which that member is dead, and has a new address in the inventory."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with contextlib.ExitStack() as stack:

        def lose(member, size=3):
            plays = April(tmp_path, monkeypatch, size, gossip_gives_up=NEVER)
            stack.enter_context(contextlib.closing(plays))
            plays.cluster.scale("cart", size - size // 5)
            old_list = {"peers": [host["peer"] for host in plays.hosts()]}
            plays.drift = {other: old_list for other in plays.names if other != member}
            plays.cluster.kill(member)
            plays.cluster.add_member(member)
            for other in plays.drift:
                plays.cluster.wait(lambda n=other: plays.cluster.connected(n) == size - 2, "a loss")
            return plays

        yield lose


def plan(plays, member):
    options = {"replace": member, "confirmed_dead": [member], "allow_overload": True}
    return plays.task(plan_info, change="replace", hosts=plays.hosts(), **options)["plan"]["steps"]


def cut_off(plays, member):
    """Let the members with its old address give it up now, and then as often as real ones do."""
    for other in plays.drift:
        network = plays.cluster.nodes[other].network
        link = network.links.get(member)
        plays.cluster.set(other, gossip_gives_up=1.0)
        plays.cluster.wait(lambda n=network, old=link: n.links.get(member) is not old, "the cut")
        plays.cluster.set(other, gossip_gives_up=REAL_SECONDS)


def assert_whole(plays, instances):
    plays.task(drain, state="settled")
    plays.task(quorum_check, require="complete", timeout=30.0, settle_timeout=30.0)
    assert not plays.drift
    assert len(plays.cluster.hosts("cart")) == instances


@pytest.mark.slow
@pytest.mark.parametrize("member", ["n1", "n2", "n3"])
def test_the_third_member_restarts_although_it_has_cut_the_new_node_off(moved, member):
    plays = moved(member)
    start, urgent, last = plan(plays, member)
    plays.step(start)
    plays.step({**urgent, **GRACEFUL})
    cut_off(plays, member)
    plays.step({**last, **GRACEFUL})
    assert_whole(plays, instances=3)


@pytest.mark.slow
@pytest.mark.parametrize("member", ["n1", "n2"])
def test_a_run_resumes_after_both_members_have_cut_the_new_node_off(moved, member):
    plays = moved(member)
    plays.step(plan(plays, member)[0])
    cut_off(plays, member)
    for other in plays.drift:
        plays.cluster.set(other, gossip_gives_up=NEVER)
    for step in plan(plays, member):
        plays.step({**step, **GRACEFUL})
    assert_whole(plays, instances=3)


@pytest.mark.slow
def test_four_members_restart_while_the_lowest_id_is_missing(moved):
    plays = moved("n1", size=5)
    for step in plan(plays, "n1"):
        plays.step({**step, **GRACEFUL})
    assert_whole(plays, instances=4)
