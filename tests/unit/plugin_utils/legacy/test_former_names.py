# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks that were written for release 0.1.0 do the same today, or are refused with a sentence."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleActionFail
from simnode.testing import SimCluster
from support.plays.actions import action, inside, told


@pytest.fixture(scope="module")
def three():
    with SimCluster(3) as cluster:
        cluster.start_all()
        yield cluster


def test_results_have_their_former_names(three):
    _code, answer = inside("aether_info", **told(three), query="members[?!sound].id")
    assert answer["answer"] == []
    assert answer["cluster"]["voters"] == answer["document"]["voters"] == three.ids
    assert all(member["sound"] for member in answer["cluster"]["members"])
    _code, answer = inside("aether_node", **told(three), name="n2")
    assert answer["node"]["sound"] and answer["node"]["has_state"] and answer["has_state"]
    assert (answer["needs_restart"], answer["only_host_of"]) == (False, [])
    assert answer["held_by"] == ["n1", "n3"]


@pytest.mark.parametrize("how", [{"voters": ["n1", "n2", "n3"]}, {"environ": "n1,n2,n3"}])
def test_the_members_may_be_called_voters(three, how):
    environ = {"AETHER_VOTERS": how.pop("environ")} if "environ" in how else {}
    urls = [three.endpoints["n1"], three.endpoints["n2"]]
    given = dict(told(three), endpoints=urls, environ=environ, **how)
    _code, answer = inside("aether_quorum_check", **given)
    assert "2 of 3" in answer["msg"], answer["msg"]


def test_former_options_of_a_plan(three):
    def plan(**options):
        return inside("aether_plan_info", **told(three), **options)[1]

    answer = plan(operation="roll", stopped=["n2"])
    assert answer["plan"]["change"] == "restart"
    assert answer["plan"]["operation"] == "roll"
    assert answer["warnings"] == ["stopped has no effect any more. Remove it."]
    with pytest.raises(AnsibleActionFail, match="roll_lists=False is not possible any more"):
        action("aether_plan_info", operation="grow", roll_lists=False).run(task_vars={})


def test_a_node_that_never_connects_can_be_reported():
    with SimCluster(3) as cluster:
        cluster.start_all(["n1"], peers=cluster.ids)
        given = dict(told(cluster), name="n1", state="connected", timeout=0.1, peers=["n2", "n3"])
        assert inside("aether_node", **given)[1]["failure"]["kinds"] == ["not_connected"]
        code, answer = inside("aether_node", **given, on_stateless="report")
        assert (code, "failure" in answer) == (0, False)


def test_a_drain_may_be_allowed_for_an_unsound_cluster(three):
    code, answer = inside(
        "aether_drain", check_mode=True, **told(three), name="n2", allow=["unsound"]
    )
    assert "value of allow must be" not in answer["msg"]


def test_a_failure_has_the_former_kind_and_codes():
    from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
    from ansible_collections.pragmatica.aether.plugins.module_utils.run_operation import failure

    told = failure(AetherError("newer_state", "A sentence.", codes=["cpu_high", "down"]))["failure"]
    assert told["kind"] == "newer_state"
    assert told["kinds"] == ["newer_state", "refused"]
    assert told["codes"] == ["cpu_high", "down", "cpu"]


def test_the_filter_planned_takes_the_former_arguments():
    from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.steps_left import planned

    steps = [{"node": "n1", "host": "a"}, {"node": "n2", "host": "b"}]
    plan = {"plan": {"at": 1.0, "steps": steps, "to_add": ["n2"], "to_roll": ["n1"]}}
    hostvars = {"a": {"aether_node_id": "n1"}, "b": {"aether_node_id": "n2", "aether__plan": plan}}
    assert planned(hostvars, ["a", "b"], "to_add") == ["b"]
    assert planned(hostvars, ["a", "b"], ["to_roll", "to_add"]) == ["a", "b"]
    assert planned({}, ["a", "b"], "to_add") == []
