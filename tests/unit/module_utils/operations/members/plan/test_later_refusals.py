# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan refuses what a later step would refuse, and nothing that the steps would accept."""

import contextlib
from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    required_drains,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    drain,
    health_checks,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import for_plan
from support.clusters.routed import artifact, blueprint
from support.hosts.balancer_keepers import OUT, USING, Keepers
from support.plays.host_variables import inventory
from support.plays.simulated_plays import April

ALONE = replace(USING, state="up", has_whole_weight=True)
SILENT = replace(USING, silent_for=600.0)
WATCHING = {"watches_balancer": True, "keeper_answers_locally": True}


def members(tmp_path_factory, size):
    folder = tmp_path_factory.mktemp("later")
    with pytest.MonkeyPatch.context() as patches:
        patches.setenv("XDG_STATE_HOME", str(folder))
        with contextlib.closing(April(folder, patches, size)) as plays:
            yield plays


@pytest.fixture(scope="module")
def three(tmp_path_factory):
    yield from members(tmp_path_factory, 3)


@pytest.fixture(scope="module")
def five(tmp_path_factory):
    yield from members(tmp_path_factory, 5)


def refusals(plays, change="restart", options=None, only="", **settings):
    """``settings``: of the host ``only``, or of all."""
    hosts = [{**host, **settings} if only in ("", host["id"]) else host for host in plays.hosts()]
    given = {"hosts": hosts, "allow_overload": True, "on_refusal": "report", **(options or {})}
    plan = plays.task(plan_info, change=change, **given)["plan"]
    return {refusal["code"]: refusal["sentence"] for refusal in plan["refusals"]}


def drain_refusals(plays, member, **options):
    """What the step itself says."""
    with pytest.raises(AetherError) as refused:
        plays.task(drain, name=member, **options)
    return {refusal["code"] for refusal in refused.value.data["refusals"]}


def test_a_drain_without_room(three):
    three.cluster.scale("cart", 3)
    assert "n1 in step 3" in refusals(three, only="n1", must_drain=True)["no_room"]
    assert drain_refusals(three, "n1") == {"no_room"}
    for harmless in ({"makes_room": True}, {"has_hooks": True}, {"must_drain": False}):
        assert refusals(three, **{"must_drain": True, **harmless}) == {}


def test_the_room_that_a_removal_takes_away(three):
    three.cluster.scale("cart", 2)
    assert refusals(three, must_drain=True) == {}
    stops = [
        Step("n3", "stop", ("n1",), number=1, drain=True, running=("n1", "n2", "n3")),
        Step("n2", "stop", ("n1",), number=2, drain=True, running=("n1", "n2")),
    ]
    hosts = [Host(node, must_drain=True) for node in three.names]

    def predict(_params, session):
        return required_drains.refused_drains(session, session.look(), stops, hosts)

    [refusal] = three.task(SimpleNamespace(ARGUMENT_SPEC={}, run=predict))
    assert "drain of n2 in step 2 would find no free member: all 2 run" in refusal.sentence


def test_the_only_instance(three):
    three.cluster.scale("cart", 1)
    [member] = three.cluster.hosts("cart")
    assert f"drain of {member} " in refusals(three, must_drain=True)["only_instance"]
    assert drain_refusals(three, member) == {"only_instance"}
    assert refusals(three, must_drain=True, drain_allow=["only_instance"]) == {}


def test_a_minimum_that_forbids_making_room(three):
    text = blueprint("shop", "1.0.0", cart=3).replace("minAvailable = 1", "minAvailable = 3")
    three.cluster.post("n1", "/api/blueprint", text)
    three.cluster.wait_for_count("cart", 3)
    found = refusals(three, must_drain=True, makes_room=True)
    assert f"{artifact('cart')}, and minAvailable" in found["no_room"]
    assert drain_refusals(three, "n1", make_room=True) == {"no_room"}


@pytest.mark.parametrize(
    ("others", "settings", "is_refused"),
    [
        ([SILENT], {}, True),
        (None, {}, True),  # a firewall hides their keepers
        (None, {"keeper_answers_locally": False}, False),  # the playbook starts them first
        ([SILENT], {"watches_balancer": False}, False),
        ([SILENT], {"has_hooks": True}, False),
        ([OUT], {}, False),  # their restarts may help
        ([], {}, False),  # that load balancer is meant for n1 alone
        ([USING], {}, False),
    ],
)
def test_the_last_member_in_the_load_balancer(three, monkeypatch, others, settings, is_refused):
    keepers = Keepers(None)
    keepers.seen = {"n1": [USING], **({} if others is None else {"n2": others, "n3": others})}
    monkeypatch.setattr(health_checks, "ask_for_balancers", keepers.ask)
    monkeypatch.setattr(health_checks, "ask_keepers", keepers.ask)
    assert list(refusals(three, **{**WATCHING, **settings})) == ["last_in_balancer"] * is_refused


@pytest.mark.parametrize(
    ("own", "others", "is_refused"),
    [
        (ALONE, ALONE, True),  # HAProxy has drained two of them
        (ALONE, replace(ALONE, state="down"), False),  # they are about to return
        (replace(USING, is_guessed=True), SILENT, False),
    ],
)
def test_weights_refuse_a_plan_and_probes_do_not(three, monkeypatch, own, others, is_refused):
    keepers = Keepers(None)
    keepers.seen = {"n1": [own], "n2": [others], "n3": [others]}
    monkeypatch.setattr(health_checks, "ask_for_balancers", keepers.ask)
    monkeypatch.setattr(health_checks, "ask_keepers", keepers.ask)
    assert list(refusals(three, **WATCHING)) == ["last_in_balancer"] * is_refused


@pytest.mark.parametrize(
    ("variables", "named"),
    [
        ({"aether_check_path": "notes/count"}, "aether_check_path"),
        ({"aether_check_path": "/notes", "aether_check_headers": {"A b": 1}}, "check_headers"),
    ],
)
def test_a_check_of_the_application_that_no_step_can_send(three, variables, named):
    [host] = for_plan(inventory({"n1": {**variables, "aether__inventory": {}}}), check=True)
    problem = {"only": "n1", "check_problem": host["check_problem"]}
    assert named in refusals(three, **problem)["bad_input"]
    assert refusals(three, "start", **problem) == {}


@pytest.mark.parametrize(
    ("checked", "refused", "lacking"),
    [
        ({"n1": USING, "n4": USING}, "n1", "n2, n3"),
        ({"n1": USING, "n2": USING}, "", ""),
        ({"n3": USING, "n4": USING}, "", ""),  # n3 is back before n4 stops
        ({"n3": USING, "n4": OUT}, "n3", "n1, n2"),  # an interrupted run has taken n4 out
        ({"n4": USING, "n5": USING}, "n4", "n1, n2, n3"),
        ({"n4": USING}, "", ""),  # that load balancer is meant for n4 alone
    ],
)
def test_members_that_leave_count_in_the_load_balancer_until_their_steps(
    five, monkeypatch, checked, refused, lacking
):
    keepers = Keepers(None)
    keepers.seen = {name: [checked[name]] if name in checked else [] for name in five.names}
    monkeypatch.setattr(health_checks, "ask_for_balancers", keepers.ask)
    monkeypatch.setattr(health_checks, "ask_keepers", keepers.ask)
    found = refusals(five, "remove", {"remove": ["n5", "n4"]}, **WATCHING)
    if refused:
        assert found["last_in_balancer"].startswith(f"{refused} is not changed")
        assert f"Add {lacking} to that load balancer" in found["last_in_balancer"]
    else:
        assert found == {}
