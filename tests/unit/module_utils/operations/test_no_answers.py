# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A gate that gets no answers has failed."""

from __future__ import annotations

from contextlib import contextmanager

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import application
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_checks,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    drain,
    node,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simrc4.testing import Cluster
from simrc4.world import SECRET
from support.clusters.fakes import parameters, run

QUICK = {"min_healthy_time": 0.0, "revert_after": 60.0, "healthy_deadline": 0.5}


@contextmanager
def silent_members():
    with Cluster() as cluster:
        cluster.form(3)
        cluster.kill("n1", "n2", "n3")
        yield cluster


@pytest.fixture
def judge(three, monkeypatch):
    """Judges a new version. The management ports stand for the application."""
    monkeypatch.setattr(check, "SPARE", 0.0)

    def judged(path="/health/live", headers=None, members=3, **more):
        given = {**QUICK, "check_path": path, "check_headers": headers, **more}
        session = Session(parameters(node, endpoints=three.endpoint_list(), cluster_secret=SECRET))
        with session, check.Check(session, session.endpoints[:members], given) as asking:
            asking.begin_change(runs=False)
            asking.judge_new_version()
            return asking.as_data()["after"]

    return judged


@pytest.mark.parametrize("value", [42, 1.5, True, "token\n"])
def test_a_header_need_not_be_text(judge, value):
    after = judge(headers={"X-Tenant": value}, healthy_deadline=10.0)
    assert after["requests"] >= 3 and after["failed"] == 0


@pytest.mark.parametrize(
    "headers", [{"X-A": None}, {"X-A": ["b"]}, {"X-A": "größe"}, {"X-A": "b\nc"}, {"X A": "b"}]
)
def test_a_header_that_cannot_be_sent_is_refused(judge, headers):
    with pytest.raises(
        AetherError, match="The header 'X.A' of aether_check_headers cannot be sent"
    ):
        judge(headers=headers)


def test_a_wrong_path_is_refused_before_a_member_is_touched(three):
    with pytest.raises(AetherError, match="Give only the path"):
        run(node, three, name="n2", state="restarted", check_path="a b", on_host=pytest.fail)


def test_a_version_is_not_healthy_if_no_request_can_be_sent(judge, monkeypatch):
    monkeypatch.setattr(application.Client, "probe", lambda *_given, **_more: 1 / 0)
    with pytest.raises(AetherError, match="not healthy.*ZeroDivisionError"):
        judge()


def test_a_version_is_not_healthy_without_answers(judge, monkeypatch):
    monkeypatch.setattr(application.Requests, "_ask", lambda _self, _endpoint: None)
    with pytest.raises(AetherError, match="n1 has given no answer to /health/live"):
        judge()


def test_a_version_is_not_healthy_if_no_member_is_asked(judge):
    with pytest.raises(AetherError, match="could not be asked on any member"):
        judge(members=0)


@pytest.mark.parametrize(
    ("operation", "given"),
    [
        (quorum_check, {"require": "majority"}),
        (quorum_check, {"require": "complete"}),
        (quorum_check, {"without": ["n2"]}),
        (node, {"name": "n2", "state": "present", "timeout": 0.1}),
        (node, {"name": "n2", "state": "absent", "timeout": 0.1}),
        (node, {"name": "n2", "state": "connected", "earlier": ["n1"], "timeout": 0.1}),
        (node, {"name": "n2", "state": "restarted"}),
        (node, {"name": "n2", "state": "stopped", "step": {"running": ["n1", "n2", "n3"]}}),
        (drain, {"name": "n2", "state": "drained"}),
        (drain, {"name": "n2", "state": "active", "timeout": 0.1}),
    ],
)
def test_no_gate_opens_while_no_member_answers(operation, given):
    with silent_members() as silent, pytest.raises(AetherError) as caught:
        run(operation, silent, on_host=pytest.fail, **given)
    assert caught.value.kind != "bad_input"


def test_slices_that_nobody_shows_are_not_active():
    with silent_members() as silent:
        assert run(info, silent)["settled"] is False
        with Session(parameters(node, endpoints=silent.endpoint_list())) as session:
            assert "It is unknown" in quorum_check.wait_for_instances(session, 0.1)


@pytest.mark.parametrize("trouble", ["hanging", "not_aether"])
def test_no_member_restarts_while_migrations_are_unknown(three, monkeypatch, trouble):
    def silent(_client, _member):
        raise EndpointTrouble(trouble, "It does not answer.")

    monkeypatch.setattr(API, "schemas", silent)
    with Session(
        parameters(node, endpoints=three.endpoint_list(), cluster_secret=SECRET)
    ) as session:
        session.observe()
        assert [finding.code for finding in plan_checks.migrating(session)] == ["migrating"]
