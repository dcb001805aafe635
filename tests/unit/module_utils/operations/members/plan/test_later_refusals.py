# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan refuses what a later step would refuse, and nothing that the steps would accept."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    health_checks,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import for_plan
from support.hosts.balancer_keepers import OUT, USING, Keepers
from support.plays.host_variables import inventory
from support.plays.planning import planned, running_site

SECRET = "a secret that is long enough for a cluster"
ALONE = replace(USING, state="up", has_whole_weight=True)
SILENT = replace(USING, silent_for=600.0)
WATCHING = {"keeper_port": 1, "watches_balancer": True, "keeper_answers_locally": True}


@pytest.fixture(scope="module")
def three():
    return running_site(has_slice=True)


@pytest.fixture(scope="module")
def five():
    return running_site(5, has_slice=True)


def refusals(plays, change="restart", options=None, only="", **settings):
    """``settings``: of the host ``only``, or of all."""
    hosts = [{**host, **settings} if only in ("", host["id"]) else host for host in plays.hosts()]
    plan = planned(plays, change, hosts, allow_overload=True, **(options or {}))
    return {refusal["code"]: refusal["sentence"] for refusal in plan["refusals"]}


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
    [host] = for_plan(
        inventory({"n1": {**variables, "aether__inventory": {}, "aether_cluster_secret": SECRET}}),
        check=True,
    )
    problem = {"only": "n1", "check_problem": host["check_problem"]}
    assert named in refusals(three, **problem)["bad_input"]
    assert refusals(three, "start", **problem) == {}


@pytest.mark.parametrize(
    ("checked", "refused", "lacking"),
    [
        ({"n1": USING, "n4": USING}, "", ""),  # n1 stays, and does not restart
        ({"n4": USING, "n5": OUT}, "n4", "n1, n2, n3"),  # an interrupted run has taken n5 out
        ({"n4": USING, "n5": USING}, "n5", "n1, n2, n3"),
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
