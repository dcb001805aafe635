# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A new node joins simulated members before any of them stops, and no count is lowered."""

import signal
from contextlib import closing

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    moves,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    counts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    drain,
    plan_info,
)
from support.clusters import routed
from support.clusters.fakes import run
from support.plays.simulated_plays import April

SHORT = ["n2", "n3", "n4", "n5"]
SLICES = {"billing": 3, "cart": 3, "mail": 3}


@pytest.fixture
def april(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with closing(April(tmp_path, monkeypatch)) as plays:
        plays.cluster.scale("cart", 3)
        for name in ("n4", "n5"):
            plays.cluster.add_member(name)
        plays.names = plays.cluster.ids
        yield plays


def plan_of(april, share="80%"):
    hosts = [{**host, "graceful": True} for host in april.hosts()]
    options = {"hosts": hosts, "slice_instances": share, "new_node_first": True}
    return april.task(plan_info, change="add", **options)["plan"]


def graceful(april, step):
    return april.step({**step, "graceful": {"mark": "unused"}})


def start_by_hand(cluster, node, peers):
    """Return whether the node gets in sync."""
    cluster.start(node, peers)
    cluster.wait(lambda: cluster.get(node, "/api/health")["ready"] is True, f"{node} to be ready")
    cluster.wait_for_quiet()
    return bool(cluster.get(node, "/api/blueprints").get("blueprints"))


def leader_of(cluster):
    return cluster.get("n3", "/api/status")["leader"]


def test_a_node_whose_list_lacks_the_leader_gets_in_sync_and_a_follower_leads(april):
    assert start_by_hand(april.cluster, "n4", SHORT)
    assert leader_of(april.cluster) == "n2"
    april.cluster.wait(lambda: "n4" in april.cluster.nodes["n1"].links, "n1 to dial n4")


def test_a_node_with_the_final_list_does_not_get_in_sync(april):
    assert not start_by_hand(april.cluster, "n4", ["n1", *SHORT])


def test_the_lowest_id_of_a_short_list_leads_and_spoils_the_previous_leaders_sync(april):
    april.cluster.add_member("a4")
    assert start_by_hand(april.cluster, "a4", ["a4", "n2", "n3", "n5"])
    assert leader_of(april.cluster) == "a4"
    april.cluster.stop("n1")
    april.cluster.wait_for_quiet()
    assert not start_by_hand(april.cluster, "n1", ["a4", "n1", "n2", "n3", "n5"])


@pytest.mark.lengthy
def test_no_count_is_lowered_and_the_counts_rise_with_the_second_new_node(april):
    plan = plan_of(april)
    steps = plan["steps"]
    assert [(step["node"], step["play"], step["drain"]) for step in steps] == [
        ("n4", 0, False),
        ("n1", 1, True),
        ("n2", 1, True),
        ("n5", 1, False),
        ("n3", 1, True),
        ("n4", 1, True),
    ]
    assert "Instances in step 4: cart 3 -> 4." in plan["summary"]
    assert "Every slice keeps its number of instances during all steps." in plan["summary"]
    instances = []
    for step in steps:
        result = graceful(april, step)
        assert result["starts"] == 1
        assert not [action for action in result["actions"] if action["path"] == "/api/scale"]
        if step["raised_counts"]:
            april.task(counts, counts=step["raised_counts"])
        instances.append(len(april.cluster.hosts("cart")))
    assert instances == [3, 3, 3, 4, 4, 4]
    assert plan_of(april)["done"]
    assert not april.cluster.unreachable("cart")


def test_a_count_that_needs_every_member_rises_after_the_last_step(april):
    lines = [line for line in plan_of(april, "100%")["summary"] if line.startswith("Instances")]
    assert lines == ["Instances in step 4: cart 3 -> 4.", "Instances at the end: cart 4 -> 5."]


def test_status_says_how_to_resume_beside_a_short_list(april):
    graceful(april, plan_of(april)["steps"][0])
    findings, _lines = april.status()
    assert [finding.play.split()[0] for finding in findings] == ["add_node", "remove_node"]
    assert "The peer list of n4 lacks a member" in findings[0].sentence
    (joining,) = [step for step in plan_of(april)["steps"] if step["action"] == "join"]
    assert (joining["node"], joining["new"]) == ("n5", True), "although n4's list names it"
    assert list(joining["raised_counts"].values()) == [4]


@pytest.mark.lengthy
def test_a_first_node_that_is_out_of_sync_stops_and_the_fallback_succeeds(april):
    plan = plan_of(april)
    start = april.cluster.start

    def out_of_sync_once(node, peers):
        april.patches.setattr(april.cluster, "start", start)
        start(node, peers, out_of_sync_starts=1)

    april.patches.setattr(april.cluster, "start", out_of_sync_once)
    assert graceful(april, plan["steps"][0])["falls_back"]
    assert april.started == ["n4"]
    assert april.disabled == ["n4"], "a reboot would start it with its short list"
    assert april.cluster.running() == ["n1", "n2", "n3"]
    assert [step["node"] for step in plan["fallback"]] == ["n1", "n4", "n2", "n3", "n5"]
    for step in plan["fallback"]:
        graceful(april, step)
    assert plan_of(april)["done"]


def test_nothing_starts_if_another_member_leads_since_the_plan(april):
    first = plan_of(april)["steps"][0]
    result = graceful(april, {**first, "peers": ["n1", "n3", "n4", "n5"]})
    assert (result["falls_back"], result["changed"], april.started) == (True, False, [])


def test_ctrl_c_waits_while_a_host_starts_or_restarts_its_node(april):
    start = april.cluster.start
    is_deferred = []

    def noting_signals(node, peers):
        is_deferred.append(signal.SIGINT in signal.pthread_sigmask(signal.SIG_BLOCK, ()))
        start(node, peers)

    april.patches.setattr(april.cluster, "start", noting_signals)
    for step in plan_of(april)["steps"][:2]:
        graceful(april, step)
    assert is_deferred == [True, True]


@pytest.mark.lengthy
def test_a_stuck_slice_holds_back_no_other():
    with routed.routed_cluster(5, SLICES, time_factor=1.0) as cluster:
        cluster.set("n1", stuck_loads=1)
        with pytest.raises(AetherError) as failure:
            run(counts, cluster, slice_instances="80%", command="ansible-playbook -i hosts")
        assert [len(cluster.hosts(name)) for name in ("cart", "mail")] == [4, 4]
    lines = failure.value.message.splitlines()
    assert lines[0] == "Scaled: cart, mail 3 -> 4."
    assert lines[1].startswith("billing runs 3 instances, and should run 4.")
    assert "within six minutes" in lines[-2]
    assert lines[-1] == "ansible-playbook -i hosts pragmatica.aether.site"


@pytest.mark.slow
@pytest.mark.parametrize("rolls_back", [False, True])
def test_scale_slices_fails_only_after_it_has_raised_the_other_slices(rolls_back):
    with routed.routed_cluster(5, SLICES, time_factor=1.0) as cluster:
        cluster.set("n1", stuck_loads=1)
        with pytest.raises(AetherError) as failure:
            run(blueprint, cluster, slice_instances="80%", rollback_on_failure=rolls_back)
        assert [len(cluster.hosts(name)) for name in ("cart", "mail")] == [4, 4]
    assert failure.value.kind == "not_settled"
    assert failure.value.message.startswith("Scaled: cart, mail 3 -> 4.")
    assert "billing runs" in failure.value.message
    assert "run the same command again" in failure.value.message


@pytest.mark.lengthy
def test_a_count_that_cannot_be_restored_holds_back_no_other(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    set_count = moves.Moves.set_count

    def fails_for_billing(self, artifact, count, waits=False):
        if artifact == routed.artifact("billing"):
            raise AetherError("write_failed", "The write has failed.")
        set_count(self, artifact, count, waits)

    with routed.routed_cluster(3, SLICES, routed="") as cluster:
        run(drain, cluster, name="n3", make_room=True)
        with monkeypatch.context() as patches:
            patches.setattr(moves.Moves, "set_count", fails_for_billing)
            with pytest.raises(AetherError) as failure:
                run(drain, cluster, name="n3", state="active")
        assert "Restored: cart, mail. Not restored: billing to 3." in failure.value.message
        assert [len(cluster.hosts(name)) for name in SLICES] == [2, 3, 3]
        run(drain, cluster, state="settled")
        assert [len(cluster.hosts(name)) for name in SLICES] == [3, 3, 3]
