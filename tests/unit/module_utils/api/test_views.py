# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member counts by its own view, and the majority by the voters."""

import asyncio

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications import (
    routes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    serving,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simrc4.testing import Cluster
from support.clusters.fakes import Session, parameters, run


@pytest.fixture
def three():
    with Cluster(time_factor=0.02) as cluster:
        cluster.form(3)
        yield cluster


def test_members_have_names_and_every_part_can_be_read(three):
    result = run(info, three, api_key=three.key, gather=["all"])
    assert (result["api"], result["complete"]) == ("rc4", True)
    assert result["cluster"]["leader"] in result["cluster"]["ids"] == ["n1", "n2", "n3"]
    assert {load["node"] for load in result["document"]["metrics"]} == {"n1", "n2", "n3"}


def test_a_dead_voter_counts_for_the_majority(three):
    three.kill("n3")
    quorum = run(info, three, api_key=three.key)["quorum"]
    assert (quorum["have"], quorum["needed"], quorum["can_lose"]) == (2, 2, 0)


def test_the_entry_of_a_dead_process_does_not_count(three, monkeypatch):
    entries = [Instance("org.example:cart:1.0.0", n, "ACTIVE") for n in ("n2-1", "n3-1", "n9-1")]
    monkeypatch.setattr(API, "_state", lambda _client, _endpoint: {"instances": tuple(entries)})
    three.kill("n3")
    three.until(lambda: three.running["n1"].membership.state_of("n3-1") == "Dead")
    three.until(lambda: three.running["n1"].leader in ("n1-1", "n2-1"))
    with Session(parameters(info, endpoints=three.endpoint_list(), api_key=three.key)) as session:
        view = API.read_view(session.client, session.endpoint_of("n1"))
    assert [instance.node for instance in view.instances] == ["n2", "n9-1"]


def test_without_the_key_no_member_counts(three):
    reasons = run(info, three, cluster_secret=None)["quorum"]["reasons"]
    assert "unauthorized" in {reason["code"] for reason in reasons}


def test_only_known_names_stand_for_ids(three):
    given = {"api_key": three.key, "endpoints": [e.split("=")[1] for e in three.endpoint_list()]}
    unnamed = run(info, three, **given)
    assert unnamed["complete"] and unnamed["cluster"]["ids"] == ["n1-1", "n2-1", "n3-1"]
    assert run(info, three, members=["n1", "n2", "n3"], **given)["complete"]


def test_a_member_without_quorum_gets_no_traffic_although_it_is_ready(three):
    three.switch("n3", never_halts=True)
    three.cut("n3")
    three.until(lambda: not three.running["n3"].has_majority)
    assert three.request("n3", "GET", "/health/ready").status == 200
    params = parameters(info, endpoints=three.endpoint_list(), api_key=three.key)
    with Session(params) as session:
        assert serving.why_not_serving(session, "n3") == "the node has no quorum"
        assert serving.why_not_serving(session, "n2") == ""


class SilentLeader(Cluster):
    """While n1 is ``silent`` it answers nothing, and requests that are forwarded to it hang."""

    silent = is_noticed = False

    async def _handle(self, host, application, request):
        is_forwarded = request.path == "/api/v1/slices" and self.running[host].leader == "n1-1"
        if self.silent and (host == "n1" or is_forwarded):
            if self.is_noticed:
                await asyncio.sleep(0.2)
                await asyncio.to_thread(self.cut, "n1")
            await asyncio.sleep(60)
        return await super()._handle(host, application, request)


@pytest.mark.parametrize("is_noticed", [False, True])
def test_followers_of_a_silent_leader_keep_their_own_answers(is_noticed):
    with SilentLeader() as cluster:
        cluster.form(3)
        cluster.silent, cluster.is_noticed = True, is_noticed
        given = {"endpoints": cluster.endpoint_list(), "api_key": cluster.key}
        with Session(parameters(info, read_timeout=1.0, **given)) as session:
            look = session.observe()
    assert [view.id for view in look.answering if view.ready] == ["n2", "n3"]
    assert look.healthy == (("n2", "n3") if is_noticed else ())


def test_routes_are_named_as_mounted_and_found_by_their_hosts():
    hosts = {"cart": {"n1", "n2"}, "stock": {"n2", "n3"}, "mailer": {"n1", "n2"}}
    table = {"GET /cart/items": hosts["cart"], "GET /stock": hosts["stock"]}
    declared = {"cart": {"GET /cart/v2/items", "GET /cart/v2/lost"}}
    assert routes.routes_of_slices(declared, hosts, table) == {
        "cart": {"GET /cart/items", "GET /cart/v2/lost"},
        "stock": {"GET /stock"},
    }
