# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member leaves its load balancers and returns, by what the keepers tell."""

import time
from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    balancer,
    health_checks,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.step_log import StepLog
from support.hosts.balancer_keepers import OUT, THREE, USING, Keepers

RISING = replace(USING, in_a_row=4)
CUT_OFF = replace(OUT, in_a_row=0)
SECOND = replace(USING, name="second")
PROBE = replace(USING, is_guessed=True)
ALONE = replace(USING, state="up", has_whole_weight=True)


@pytest.fixture
def keepers(tmp_path, monkeypatch):
    made = Keepers(tmp_path)
    monkeypatch.setattr(health_checks, "ask_for_balancers", made.ask)
    monkeypatch.setattr(health_checks, "ask_keepers", made.ask)
    monkeypatch.setattr(health_checks, "LONGEST_WAIT", 0.02)
    return made


@pytest.mark.parametrize("afterwards", [[], [CUT_OFF], [OUT], [RISING], [SECOND]])
def test_a_step_ends_only_when_its_balancer_is_back(keepers, afterwards):
    assert keepers.outcome("out") == "ok"
    keepers.seen["n2"] = afterwards
    assert keepers.outcome("in") == "not_in_balancer"
    keepers.seen["n2"] = [USING]
    assert keepers.outcome("in") == "ok"


def test_keepers_that_stop_answering_are_no_success(keepers):
    keepers.outcome("out")
    keepers.seen = {}
    assert keepers.outcome("in") == "not_in_balancer"


def test_a_later_run_still_misses_the_balancer(keepers):
    keepers.seen["n2"] = [CUT_OFF]
    assert keepers.outcome("in") == "not_in_balancer"
    del keepers.seen["n2"]
    assert keepers.outcome("in") == "not_in_balancer"
    assert keepers.outcome("in", checks=0) == "ok"


def test_a_cluster_that_serves_nothing_can_be_repaired(keepers):
    retired = replace(SECOND, silent_for=60.0)
    keepers.seen = {member: [OUT, retired] for member in THREE}
    assert keepers.outcome("out") == keepers.outcome("in") == "ok"


def test_a_balancer_may_be_replaced_meanwhile(keepers):
    keepers.outcome("out")
    keepers.seen = {member: [SECOND] for member in THREE}
    assert keepers.outcome("in") == "ok"


@pytest.mark.parametrize("own", [{}, {"n2": []}, {"n2": [replace(USING, silent_for=60.0)]}])
def test_nobody_waits_for_a_member_that_was_not_checked(keepers, own):
    keepers.seen = {"n1": [USING], "n3": [USING], **own}
    assert keepers.outcome("out") == keepers.outcome("in") == "ok"


@pytest.mark.parametrize(
    ("others", "code"),
    [
        ({"n1": [CUT_OFF], "n3": [OUT]}, "last_in_balancer"),
        ({}, "last_in_balancer"),
        ({"n1": [USING], "n3": [RISING]}, "not_in_balancer"),
        ({"n1": [USING], "n3": [OUT]}, "ok"),
        ({"n1": [], "n3": []}, "ok"),
    ],
)
def test_a_member_leaves_when_others_have_the_traffic(keepers, others, code):
    keepers.seen = {"n2": [USING], **others}
    assert keepers.outcome("out") == code
    assert keepers.marks == (["touch"] if code == "ok" else [])


@pytest.mark.parametrize(("others", "code"), [([ALONE], "last_in_balancer"), ([], "ok")])
def test_servers_that_haproxy_has_drained_do_not_take_over(keepers, monkeypatch, others, code):
    keepers.seen = {"n1": others, "n2": [ALONE], "n3": others}
    monkeypatch.setattr(balancer.PlaceInBalancer, "_wait_until_out", lambda _place: None)
    assert keepers.outcome("out") == code


@pytest.mark.parametrize("elsewhere", [{"passed": False}, {"silent_for": 60.0}, {"in_a_row": 1}])
def test_a_caller_that_may_be_a_probe_stops_nothing(keepers, elsewhere):
    keepers.seen = {"n1": [replace(PROBE, **elsewhere)], "n2": [PROBE]}
    assert keepers.outcome("out") == "ok"
    keepers.seen = {"n1": [PROBE], "n2": []}
    assert keepers.outcome("in") == "ok"
    assert "If that is a load balancer" in " ".join(StepLog(keepers.session.folder).warnings(0))


@pytest.mark.parametrize(("result", "code"), [("failed", "ok"), ("unreachable", "not_changed")])
def test_a_member_with_a_full_disk_can_leave_without_its_mark(keepers, result, code):
    keepers.session.on_host = lambda *_task: {result: True, "msg": "No space left on device"}
    assert keepers.outcome("out") == code


def test_without_keepers_no_delay_is_waited_for(keepers):
    began = time.monotonic()
    assert keepers.outcome("out", keeper_port=0, delay=10) == "ok"
    assert time.monotonic() - began < 1


@pytest.mark.parametrize(("failed_checks", "waits"), [(3, True), (300, False)])
def test_a_member_that_left_long_ago_needs_no_second_delay(keepers, failed_checks, waits):
    said = []
    keepers.session.say = said.append
    keepers.seen["n2"] = [replace(OUT, in_a_row=failed_checks)]
    assert keepers.outcome("out", delay=1) == "ok"
    assert bool(said) == waits


@pytest.mark.parametrize(
    ("own", "outcome", "line"),
    [
        ([USING], "ok", "n2 is in the load balancer."),
        ([], "ok", "No load balancer checks n2"),
        ([RISING], "not_in_balancer", "Waiting for the load balancers to use n2."),
        ([OUT], "not_in_balancer", "got 503 from n2"),
    ],
)
def test_a_new_member_is_awaited_only_by_balancers_that_check_it(keepers, own, outcome, line):
    said = []
    keepers.session.say = said.append
    keepers.seen["n2"] = own
    assert keepers.outcome("in", new=True) == outcome
    assert line in " ".join(said)


def test_a_member_that_leaves_waits_for_the_delay(keepers):
    began = time.monotonic()
    assert keepers.outcome("out", delay=10) == "ok"
    assert time.monotonic() - began == pytest.approx(10, abs=1)
    assert keepers.marks == ["touch"]
