# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which callers of /ready are load balancers, and what do they think of the member?"""

from types import SimpleNamespace

import pytest
from support.hosts.keeper_hosts import keeper_program


@pytest.fixture(scope="module")
def check_record(tmp_path_factory):
    with keeper_program(tmp_path_factory.mktemp("program")):
        from keeper import check_record

        yield check_record


@pytest.fixture
def ask(check_record, tmp_path, monkeypatch):
    """Sends a check after each gap, and returns the balancers."""
    clock = SimpleNamespace(now=1000.0)
    monkeypatch.setattr(check_record, "time", SimpleNamespace(monotonic=lambda: clock.now))
    record = check_record.CheckRecord(tmp_path)

    def send(gaps, passed=True, agent="", state="", address="::ffff:192.0.2.1"):
        for gap in gaps:
            clock.now += gap
            record.note(address, agent, state, passed)
        return record.balancers()

    return send


@pytest.mark.parametrize(
    ("gaps", "agent", "intervals"),
    [
        ([0], "", []),
        ([0, 3, 40, 9], "", []),
        ([0, 0.01, 0.01, 0.01], "", []),
        ([2] * 9, "curl/8.5.0", []),
        ([15] * 9, "Blackbox Exporter/0.25.0", []),
        ([0, 29, 30], "ELB-HealthChecker/2.0", [30]),
        ([0, 1, 4, 1], "", [5]),
        ([0, 60, 60], "GoogleHC/1.0", [60]),
        ([0, 60, 60], "Go-http-client/1.1", []),
    ],
)
def test_only_steady_callers_are_balancers(ask, gaps, agent, intervals):
    assert [balancer.interval for balancer in ask(gaps, agent=agent)] == intervals


def test_checks_are_counted_in_a_row(ask):
    assert ask([10] * 5)[0].sends_traffic()
    assert not ask([10] * 2, passed=False)[0].has_taken_out
    assert ask([10], passed=False)[0].has_taken_out
    assert not ask([10] * 4)[0].sends_traffic()
    assert ask([10])[0].sends_traffic()
    assert not ask([600])[0].sends_traffic(), "the checks in between have failed on their way"


def test_the_state_that_haproxy_reports_goes_before_counts(ask):
    assert not ask([1] * 9, state="DOWN 9/20; name=shop/n1")[0].sends_traffic()
    (balancer,) = ask([1], state="UP; name=shop/n1")
    assert balancer.sends_traffic() and balancer.name == "192.0.2.1 (shop)"
    assert not ask([1] * 9, passed=False, state="UP 1/10; name=shop/n1")[0].has_taken_out


def test_only_a_balancer_that_was_turned_away_is_known_after_a_reboot(ask, check_record, tmp_path):
    ask([5] * 3, passed=False, address="192.0.2.2")
    ask([5] * 3, passed=False, state="DOWN")
    (known,) = check_record.CheckRecord(tmp_path).balancers()
    assert (known.name, known.is_checking) == ("192.0.2.1", False)
    ask([5], state="DOWN")
    assert check_record.CheckRecord(tmp_path).balancers() == []


def test_many_callers_do_not_push_out_a_balancer(ask):
    ask([5] * 3)
    for number in range(200):
        balancers = ask([0.01], address=f"198.51.100.{number}")
    assert [balancer.name for balancer in balancers] == ["192.0.2.1"]


@pytest.mark.parametrize(
    ("caller", "is_guessed"),
    [
        ({}, True),
        ({"agent": "kube-probe/1.31"}, True),
        ({"agent": "Consul Health Check"}, True),
        ({"state": "nonsense"}, True),
        ({"agent": "ELB-HealthChecker/2.0"}, False),
        ({"state": "UP; name=shop/n1"}, False),
    ],
)
def test_a_steady_rate_alone_is_a_guess(ask, caller, is_guessed):
    assert ask([5] * 3, **caller)[0].is_guessed is is_guessed


def test_a_single_request_with_the_header_of_haproxy_is_no_balancer(ask):
    assert ask([0], agent="curl/8.5.0", state="UP; name=shop/n1; weight=1/1") == []


@pytest.mark.parametrize(
    ("weight", "is_whole"),
    [("1/1", True), ("10/10", True), ("1/3", False), ("1/11", False), ("0/0", False)],
)
def test_the_weights_show_the_only_server_in_use(ask, weight, is_whole):
    (balancer,) = ask([1, 1], state=f"UP; name=shop/n1; weight={weight}; scur=0/0")
    assert balancer.has_whole_weight is is_whole
