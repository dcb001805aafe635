# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A full restart: which nodes start again, what is refused, and how an interrupted one goes on."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from support.plays.planning import codes, nodes, planned, running_site

THREE = ["n1", "n2", "n3"]
LAST_TWO = ["n4", "n5"]


@pytest.fixture(scope="module")
def three():
    return running_site()


@pytest.fixture(scope="module")
def five():
    return running_site(5)


def test_members_leave_all_at_once(five):
    plan = planned(five, "full_restart", remove=LAST_TWO)
    assert (nodes(plan), plan["save"], plan["members"]) == (THREE, True, THREE)
    assert all(step["all_stopped"] for step in plan["steps"])
    assert "use the playbook switchover" in str(plan["summary"])


@pytest.mark.parametrize(
    ("remove", "code"), [(["n5"], "member_count"), (["n9"], "no_member"), (THREE + LAST_TWO, "all")]
)
def test_the_size_of_the_new_cluster(five, remove, code):
    assert codes(planned(five, "full_restart", remove=remove)) == [code]


def test_no_node_runs_on_beside_the_new_cluster(five):
    hosts = five.hosts()[:3]
    assert codes(planned(five, "full_restart", hosts)) == ["not_in_inventory"]
    assert codes(planned(five, "full_restart", hosts, confirmed_dead=LAST_TWO)) == ["still_alive"]
    plan = planned(five, "full_restart", remove=LAST_TWO, confirmed_dead=["n4"])
    assert codes(plan) == ["still_alive"]


def test_dead_members_that_the_inventory_lacks_must_be_declared_dead():
    site = running_site(5)
    site.shut_down(*LAST_TWO)
    site.world.advance(60)
    site.names = THREE
    assert codes(planned(site, "full_restart", confirmed_dead=["n4"])) == ["not_in_inventory"]
    assert nodes(planned(site, "full_restart", confirmed_dead=LAST_TWO)) == THREE


@pytest.mark.parametrize(("phase", "starts"), [("", []), ("formed", []), ("stopping", THREE)])
def test_a_removal_that_is_done_stops_no_node(three, phase, starts):
    hosts = [three.host(name) for name in THREE + LAST_TWO]
    plan = planned(three, "full_restart", hosts, remove=LAST_TWO, phase=phase)
    assert (codes(plan), nodes(plan), plan["save"]) == ([], starts, False)
    assert plan["done"] == (not phase)


def test_an_interrupted_recovery_goes_on_although_the_cluster_has_a_majority(three):
    plan = planned(three, "full_restart", recover=True, phase="stopping")
    assert nodes(plan) == THREE and not plan["save"]
    assert "The saved state of the interrupted run is used." in plan["summary"]


def test_only_a_whole_new_cluster_is_not_stopped_again():
    site = running_site()
    plan = planned(site, "full_restart", phase="formed")
    assert plan["summary"] == ["The nodes have restarted, and none stops again."]
    assert not plan["steps"] and not plan["done"]
    site.shut_down("n3")
    site.world.advance(60)
    assert nodes(planned(site, "full_restart", phase="formed")) == THREE


@pytest.mark.parametrize("kind", ["unauthorized", "tls"])
@pytest.mark.parametrize("phase", ["", "stopping"])
def test_only_an_interrupted_restart_explains_other_credentials(three, monkeypatch, phase, kind):
    probe = three._probe

    def locked_out(endpoint, *request, **options):
        if endpoint.name == "n3":
            raise EndpointTrouble(kind, "refuses the request")
        return probe(endpoint, *request, **options)

    monkeypatch.setattr(three, "_probe", staticmethod(locked_out))
    assert codes(planned(three, "full_restart", phase=phase)) == ([] if phase else [kind])
