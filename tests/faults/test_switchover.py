# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Switchovers between two clusters on the same hosts, under requests through HAProxy.

The tests with the fixture ``pair`` run in this order, and each leaves a side that serves.
"""

import json
import os
import signal
import time
from contextlib import contextmanager

import pytest
from blue_green import KEEPER, MANAGEMENT, BlueGreen, direction, printed_options
from client import Requests, failure, send
from lab import Lab
from lab_rc4 import Rc4Lab
from support.files.slice_jars import slice_jar
from support.plays.switchovers import FIVE, ROUTE, THREE, form_blue, on, switch, version

KEEP = ("-e", "aether_keep_source=true")
PAUSE = ("-e", "aether_stop_before_switch=true")
THRESHOLD = json.dumps({"metric": "during.pause", "warning": 0.5, "critical": 0.9})


def switch_until(pair, target, line, then, **variables):
    given = dict(option.split("=") for option in direction(target)[1::2])
    return pair.lab.play_until("switchover", THREE, line, then, given=given, **variables)


def sides(pair):
    """Return the active side and the idle one."""
    return ("blue", "green") if pair.ready()["blue"] else ("green", "blue")


def shown(pair, side, path):
    return send(pair.addresses(side, MANAGEMENT)[0], "GET", path).text


@contextmanager
def no_failed_request(servers):
    with Requests(servers, ROUTE) as requests:
        yield
        time.sleep(2)
    assert requests.sent > 20
    assert requests.failures == []


@pytest.fixture(scope="module")
def pair(tmp_path_factory):
    folder = tmp_path_factory.mktemp("switchover")
    lab = Lab("t-switch", THREE, folder, 0.2, formation="ok", slice_fail=":6.6.6")
    with lab, BlueGreen(lab, THREE, THREE) as made:
        form_blue(made)
        yield made


def test_a_dry_run_shows_the_plan_and_changes_nothing(pair):
    assert "[no_balancer]" in switch(pair, "green", ok=False).text
    with no_failed_request(pair.servers):
        plan = switch(pair, "green", "--check").text
    assert "run on both clusters meanwhile: cart." in plan
    left = pair.lab.pool.exec("n1", "sh", "-c", "ls -d /opt/*green* /run/*.lock", check=False)
    assert "aether" not in left.stdout


@pytest.mark.fault("a switchover", "the new version has no routes", then=None)
def test_a_version_without_routes_is_refused_before_the_target_is_built(pair):
    new = version(pair.lab, "1.5.0")
    slice_jar(pair.lab.folder / "cart-1.5.0.jar", "org.example:cart:1.5.0")
    with no_failed_request(pair.servers):
        refusal = switch(pair, "green", *new, ok=False).text
        plan = switch(pair, "green", *new, "--check", "-e", "aether_deploy_allow=no_routes").text
    assert "aether_deploy_allow=no_routes" in refusal
    assert "Routes that go: GET /cart." in plan
    left = pair.lab.pool.exec("n1", "sh", "-c", "ls -d /opt/*green* /run/*.lock", check=False)
    assert "aether" not in left.stdout


def test_a_change_during_the_pause_is_carried_over_and_a_rollback_undoes_the_version(pair):
    new = version(pair.lab, "2.0.0")
    before = pair.processes("blue")
    with no_failed_request(pair.servers):
        switch(pair, "green", *new, *PAUSE)
        assert pair.ready() == pair.only("blue")
        assert (
            "in standby: blue has the traffic" in on(pair, "green", "deploy", *new, ok=False).text
        )
        member = pair.addresses("blue", MANAGEMENT)[0]
        assert not failure(member, "POST", "/api/thresholds", THRESHOLD)

        result = switch(pair, "green", *new, *KEEP, aether_report_dir="reports")
        assert "blue has changed: threshold during.pause" in result.text
        assert pair.ready() == pair.only("green")
        assert "during.pause" in shown(pair, "green", "/api/thresholds")
        assert "cart:2.0.0" in shown(pair, "green", "/api/slices")

        pair.lab.play("switchover", None, *printed_options(result.output, "To roll back:"))
    assert pair.ready() == pair.only("blue")
    assert pair.processes("blue") == before
    (report,) = (json.loads(path.read_text()) for path in pair.lab.folder.glob("reports/*.json"))
    assert (report["change"], report["outcome"]) == ("switchover", "done")


@pytest.mark.fault("a switchover", "the new version cannot start: the source keeps the traffic")
def test_a_version_that_cannot_start_gets_no_traffic(pair):
    active, idle = sides(pair)
    with no_failed_request(pair.servers):
        result = switch(pair, idle, *version(pair.lab, "6.6.6"), ok=False)
    assert "An instance does not start: cart" in result.tail()
    assert pair.ready() == pair.only(active)


@pytest.mark.fault("a switchover", "the balancer lacks the target: the source keeps the traffic")
def test_a_balancer_that_lacks_the_target_keeps_the_source(pair):
    active, idle = sides(pair)
    with no_failed_request(pair.addresses(active)):
        result = switch(pair, idle, ok=False)
    assert "[no_balancer]" in result.text
    assert f"{active} keeps the traffic" in result.text
    assert pair.ready() == pair.only(active)


@pytest.mark.fault("a switchover", "the target turns bad: the traffic returns to the source")
def test_the_traffic_returns_from_a_target_that_turns_bad(pair):
    active, idle = sides(pair)
    port = pair.addresses(idle, MANAGEMENT)[0].partition(":")[2]

    def break_application(_process):
        url = f"http://127.0.0.1:{port}/sim/switches"
        pair.lab.pool.exec("n2", "curl", "-sf", url, "-d", '{"app_errors": "cart"}')

    with Requests(pair.servers, ROUTE):
        result = switch_until(pair, idle, "Observing", break_application, aether_observe_seconds=60)
    assert result.code != 0
    assert f"The traffic has returned to {active}" in result.text
    assert pair.ready() == pair.only(active)


@pytest.mark.parametrize(
    "line",
    [
        "g1 is started",
        "TASK [Restore the state and wait",
        "TASK [Compare the source",
        "TASK [Wait until the load balancer uses",
        "TASK [Wait until the load balancer has taken",
        pytest.param(
            "Observing", marks=pytest.mark.fault("a switchover", "SIGKILL of the controller")
        ),
        "TASK [Stop and disable the node",
    ],
)
def test_one_side_serves_when_the_play_is_killed(pair, line):
    with no_failed_request(pair.servers):
        switch_until(pair, "green", line, lambda play: os.killpg(play.pid, signal.SIGKILL))
    assert 3 in pair.ready().values()


def test_the_same_command_finishes_and_then_changes_nothing(pair):
    with no_failed_request(pair.servers):
        switch(pair, "green")
        assert switch(pair, "green").changes == []
    assert pair.ready() == pair.only("green")
    assert pair.processes("blue") == []
    assert pair.starting_at_boot("blue") == []
    assert pair.starting_at_boot("green") == pair.hosts["green"]


def test_neither_a_power_cut_nor_site_revives_the_source(pair):
    for host in THREE:
        pair.lab.pool.kill(host)
    for host in THREE:
        pair.lab.pool.boot(host, wait=False)

    def green_serves():
        assert pair.ready()["blue"] == 0
        return not any(failure(member, "GET", ROUTE) for member in pair.addresses("green"))

    pair.lab.wait(green_serves, "green to restore its state", 240)
    assert "green has the traffic" in on(pair, "blue", "site").text
    assert "green has the traffic" in on(pair, "blue", "status").text
    assert pair.processes("blue") == []
    assert pair.ready() == pair.only("green")


def test_hooks_move_the_traffic_to_a_stopped_side_that_starts_empty(pair):
    log = pair.lab.folder / "hooks.log"
    line = "{{ aether_hook }} {{ aether_action }} {{ aether_member }}"
    task = {"ansible.builtin.shell": f"echo {line} >> {log}", "delegate_to": "localhost"}
    (pair.lab.folder / "hook.yml").write_text(json.dumps([task]))
    on(pair, "green", "deploy", *version(pair.lab, "3.0.0"))
    key = {"key": "a-key-of-blue-0123456789", "name": "plays", "role": "ADMIN"}
    pair.variables["blue"] = {"aether_api_keys": [key], "aether_api_key": key["key"]}
    pair.variables["blue"]["aether_check_headers"] = {"X-API-Key": key["key"]}
    pair.variables["blue"]["aether_via"] = "n3"
    hooks = {"aether_before_member": "hook.yml", "aether_after_member": "hook.yml"}
    result = switch(pair, "blue", aether_graceful=True, **hooks)
    assert key["key"] not in result.output
    assert log.read_text().splitlines() == [
        *(f"after start n{number}" for number in (1, 2, 3)),
        *(f"before stop g{number}" for number in (1, 2, 3)),
    ]
    assert pair.ready() == pair.only("blue")
    assert "standby" in send(pair.addresses("green", KEEPER)[0], "GET", "/ready").text
    saved = pair.lab.pool.exec("n1", "sh", "-c", "cat /var/lib/aether-state/*/state.json").stdout
    assert "cart:3.0.0" in saved
    assert "cart:1.0.0" not in saved


def test_april_moves_to_rc4_which_grows_from_three_to_five(tmp_path):
    with Rc4Lab("t-switch4", FIVE, tmp_path) as lab, BlueGreen(lab, THREE, FIVE[2:]) as pair:
        pair.variables["blue"] = {"aether_jar": str(lab.april), "aether_cluster_secret": ""}
        form_blue(pair)
        with no_failed_request(pair.servers):
            switch(pair, "green")
        assert pair.ready() == pair.only("green")

        pair.hosts["blue"] = FIVE
        pair.variables["blue"] = {}
        with no_failed_request(pair.servers):
            switch(pair, "blue")
        assert pair.ready() == pair.only("blue")
        assert lab.is_cluster(FIVE)
        assert pair.processes("green") == []
