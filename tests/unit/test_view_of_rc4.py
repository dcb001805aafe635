# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member of rc4 counts by its own view, and the majority by the voters."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import serving
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from fakes import Session, parameters, run
from simrc4.testing import Cluster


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


def test_without_the_key_no_member_counts(three):
    reasons = run(info, three)["quorum"]["reasons"]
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
