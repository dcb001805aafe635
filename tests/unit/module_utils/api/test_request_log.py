# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With -vvv, a task shows its requests."""

import re

import httpx
import pytest
from ansible.utils.display import Display
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client, request_log
from support.plays.actions import action, shipped

KEY = "a-key-of-the-operator"
NOBODY = {"endpoints": ["n1=http://127.0.0.1:1"]}
UNANSWERED = "<n1> GET /health/live down (N ms)"


def without_times(lines):
    return [re.sub(r"\d+(?= ms| to )", "N", line) for line in lines]


def test_reads_are_summed_up_and_no_secret_is_shown():
    statuses = iter([503, 503, 503, 200, 200, 200, 404])
    transport = httpx.MockTransport(lambda request: httpx.Response(next(statuses), text=KEY))
    member = client.Endpoint("http://127.0.0.1:1", "n1")
    asking = client.Client([member], api_key=KEY, transport=transport)
    lines = []
    with request_log.showing_requests(lines.append):
        for number in range(4):
            asking.probe(member, "GET", f"/shop?token={number}", headers={"Cookie": "mine"})
        for _ in range(2):
            asking.write(member, "POST", "/api/config", {"password": "mine"}, lambda: False)
        asking.probe(member, "GET", "/keys/" + KEY)
    assert without_times(lines) == [
        "<n1> GET /shop 503 (N ms)",
        "<n1> GET /shop 200 (N ms)",
        "<n1> POST /api/config 200 (N ms)",
        "<n1> POST /api/config 200 (N ms)",
        "<n1> GET /keys/******** 404 (N ms)",
        "<n1> GET /shop 503 (3 times, N to N ms)",
    ]


@pytest.mark.parametrize(
    ("verbosity", "no_log", "shown"), [(3, False, [UNANSWERED]), (2, False, []), (4, True, [])]
)
def test_the_controller_prints_it(monkeypatch, verbosity, no_log, shown):
    lines = []
    monkeypatch.setattr(Display(), "verbosity", verbosity)
    monkeypatch.setattr(Display(), "vvv", lines.append)
    task = action("aether_quorum_check", **NOBODY)
    task._task.no_log = no_log
    task.run(task_vars={})
    assert without_times(lines[:1]) == shown


def test_a_module_on_a_host_returns_it():
    _code, verbose = shipped("aether_quorum_check", _ansible_verbosity=3, **NOBODY)
    assert without_times(verbose["request_log"])[0] == UNANSWERED
    assert "request_log" not in shipped("aether_quorum_check", **NOBODY)[1]
