# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A blueprint reaches the cluster with any key that may apply it, also if uploads fail."""

from __future__ import annotations

import contextlib
import random
import time
import zipfile
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    applying,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.step_log import StepLog
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.via_leader import (
    WriteFailed,
    key_refusals,
)
from simnode.api import Api
from simnode.http import Response
from simnode.testing import SimCluster
from support.clusters.fakes import parameters
from support.clusters.routed import artifact, blueprint

KEYS = {"key-of-the-admin": "ADMIN", "key-of-the-operator": "OPERATOR"}
ADMIN, OPERATOR = KEYS
SHOP = artifact("shop")
RUNNING = ["n1", "n2", "n3"]
ROLE_QUESTION = "POST /api/logging/levels"


@pytest.fixture(autouse=True)
def repeatable_uploads(monkeypatch):
    """The name and the bytes of an upload choose its owners, and a ZIP holds the time."""
    monkeypatch.setattr(zipfile, "time", SimpleNamespace(time=lambda: 1e9, localtime=time.gmtime))
    monkeypatch.setattr(applying, "os", SimpleNamespace(urandom=random.Random(1).randbytes))


@contextlib.contextmanager
def members(with_five_peers=()):
    """Start three members. Some have the peer list of a growth, whose new nodes do not run yet."""
    with SimCluster(5, api_keys=KEYS, time_factor=0.04) as cluster:
        cluster.key = ADMIN
        cluster.start_all(RUNNING)
        for member in RUNNING:
            settings = cluster.nodes[member].settings
            settings.repositories = ["local"]
            if member in with_five_peers:
                settings.peers.update({n: ("127.0.0.1", cluster.ports[n][0]) for n in ("n4", "n5")})
        yield cluster


@contextlib.contextmanager
def task(cluster, key, **more):
    given = {"endpoints": cluster.endpoint_list(RUNNING), "api_key": key, "read_timeout": 0.7}
    with Session(parameters(SimpleNamespace(ARGUMENT_SPEC={}), **given), **more) as session:
        session.look()
        yield session


def intercept(monkeypatch, request_line="", failing=()):
    """Let these members answer a request with 500. Returns the requests that all members get."""
    requests = []
    usual = Api.refuse

    def refuse(api, request):
        requests.append(f"{request.method} {request.path}")
        if api.node.id in failing and requests[-1] == request_line:
            return Response(500, {"error": "Promise timed out after 10000ms"})
        return usual(api, request)

    monkeypatch.setattr(Api, "refuse", refuse)
    return requests


def send(session, count):
    applying.send_blueprint(session, blueprint("shop", cart=count), "a test", lambda: False)


def wanted(cluster):
    return cluster.nodes["n1"].store.get("target/" + artifact("cart"))["instances"]


def uploads(session):
    return [action for action in session.actions if action["method"] == "PUT"]


def test_a_later_blueprint_counts_although_the_senders_clock_is_behind():
    with members() as cluster, task(cluster, OPERATOR) as session:
        send(session, 2)
        for member in RUNNING:
            cluster.set(member, clock_ahead=-60)
        send(session, 3)
        assert wanted(cluster) == 3


def test_a_member_with_all_its_peers_uploads_before_the_leader():
    with members(with_five_peers=["n1", "n2"]) as cluster, task(cluster, OPERATOR) as session:
        assert session.last.leader == "n1"
        send(session, 2)
        assert [upload["node"] for upload in uploads(session)] == ["n3"]
        assert wanted(cluster) == 2


def test_each_try_has_a_new_name_where_every_member_lacks_peers(monkeypatch):
    with members(with_five_peers=RUNNING) as cluster, task(cluster, OPERATOR) as session:
        requests = intercept(monkeypatch)
        for count in (1, 2, 3):
            send(session, count)
            assert wanted(cluster) == count
        paths = [line for line in requests if line.startswith("PUT")]
        assert len(paths) > 3, "no upload has failed"
        assert len(set(paths)) == len(paths)


def test_uploads_that_keep_failing_end_with_aethers_reason():
    with members() as cluster, task(cluster, OPERATOR) as session:
        for member in RUNNING:
            cluster.nodes[member].repository.reaches_owners = lambda _key: False
        with pytest.raises(WriteFailed, match="Promise timed out"):
            send(session, 2)
        assert {upload["node"] for upload in uploads(session)} == {"n1", "n2"}


@pytest.mark.parametrize("key", KEYS)
def test_a_task_asks_once_for_the_role(key, monkeypatch):
    with members() as cluster, task(cluster, key) as session:
        requests = intercept(monkeypatch)
        assert bool(key_refusals("ADMIN", session)) == (key == OPERATOR)
        send(session, 2)
        send(session, 3)
        assert requests.count(ROLE_QUESTION) == 1


def test_another_member_tells_the_role_if_the_first_has_died():
    with members() as cluster, task(cluster, OPERATOR) as session:
        cluster.kill("n1")
        (refusal,) = key_refusals("ADMIN", session)
        assert "n2 answers" in refusal.sentence


def test_an_operator_uploads_after_a_403_if_nobody_has_told_the_role(monkeypatch):
    with members() as cluster, task(cluster, OPERATOR) as session:
        requests = intercept(monkeypatch, ROLE_QUESTION, failing=RUNNING)
        send(session, 2)
        send(session, 3)
        assert wanted(cluster) == 3
        assert requests.count("POST /api/blueprint") == 1


SECOND_APPLICATIONS = [(ADMIN, "POST /api/blueprint"), (OPERATOR, "POST /api/blueprint/deploy")]


@pytest.mark.parametrize(("key", "request_line"), SECOND_APPLICATIONS)
def test_the_next_member_takes_the_second_application(key, request_line, monkeypatch):
    said = []
    with members() as cluster, task(cluster, key, progress=said.append) as session:
        intercept(monkeypatch, request_line, failing=["n1"])
        applying.keep_from_removal(session, SHOP, blueprint("shop", cart=2))
        assert cluster.nodes["n2"].store.get("blueprint/" + SHOP)
        assert said == []


@pytest.mark.parametrize(("key", "request_line"), SECOND_APPLICATIONS)
def test_a_lost_second_application_is_a_warning(key, request_line, tmp_path, monkeypatch):
    said = []
    more = {"progress": said.append, "folder": str(tmp_path)}
    with members() as cluster, task(cluster, key, **more) as session:
        intercept(monkeypatch, request_line, failing=RUNNING)
        applying.keep_from_removal(session, SHOP, blueprint("shop", cart=2))
    (warning,) = said
    assert "Aether may remove org.example:shop" in warning
    assert "Promise timed out" in warning
    assert StepLog(str(tmp_path)).warnings(since=0) == [warning]
