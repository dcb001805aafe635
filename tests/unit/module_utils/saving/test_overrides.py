# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Configuration overrides for single nodes: members that show different ones are right."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
    state_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import agreement
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import State
from hypothesis import given
from hypothesis import strategies as st
from simnode.testing import SimCluster
from support.clusters.fakes import run

MEMBERS = ("n1", "n2", "n3")


def test_an_override_is_for_all_if_all_have_it_and_most_the_same():
    told = {"n1": {"a": "1", "b": "1"}, "n2": {"a": "1", "c": "2"}, "n3": {"a": "3", "c": "2"}}
    found = agreement.joined(told, {})
    own = {"node/n1/b": "1", "node/n2/c": "2", "node/n3/c": "2", "node/n3/a": "3"}
    assert found == {"a": "1", **own}


SHOWN = st.dictionaries(st.sampled_from(["a", "b", "a/b"]), st.sampled_from(["1", "2"]))


@given(st.fixed_dictionaries(dict.fromkeys(MEMBERS, SHOWN)))
def test_each_member_shows_again_what_it_showed(told):
    found = agreement.joined(told, {})
    for member, values in told.items():
        assert agreement.as_shown_by(member, found) == values


def test_members_with_different_overrides_agree():
    told = {m: State(levels={"a": "INFO"}, overrides={"k": m}) for m in MEMBERS}
    found = agreement.agreement(told, {})
    assert found.members == MEMBERS and not found.tied and not found.others
    assert found.state.overrides == {"node/%s/k" % m: m for m in MEMBERS}


def test_a_member_that_is_out_of_sync_has_no_overrides_of_its_own():
    told = {m: State(levels={"a": "INFO"}, overrides={"k": "new"}) for m in MEMBERS}
    told["n3"] = State(levels={"a": "INFO"}, overrides={"k": "old"})
    assert agreement.agreement(told, {}, "", ("n1", "n2")).state.overrides == {"k": "new"}


@pytest.fixture
def cluster():
    with SimCluster(3) as made:
        made.start_all()
        made.post("n1", "/api/logging/levels", {"logger": "org.example", "level": "DEBUG"})
        made.post("n1", "/api/config", {"key": "rack", "value": "any"})
        made.post("n1", "/api/config", {"key": "rack", "value": "left", "nodeId": "n2"})
        made.post("n1", "/api/config", {"key": "disk", "value": "slow", "nodeId": "n3"})
        yield made


def shown_by(cluster):
    return {node: cluster.get(node, "/api/config/overrides") for node in cluster.ids}


def restart(cluster, ids):
    for node in cluster.ids:
        cluster.terminate(node)
    for node in cluster.ids:
        cluster.stop(node)
    cluster.start_all(ids, peers=cluster.ids)


def test_overrides_of_single_nodes_come_back(cluster, tmp_path):
    path = str(tmp_path / "s")
    before = shown_by(cluster)
    assert before["n2"] == {"rack": "left"} and before["n3"] == {"rack": "any", "disk": "slow"}
    assert run(state, cluster, state="saved", path=path)["others"] == []
    restart(cluster, ["n1", "n2"])
    options = {"path": path, "timeout": 10.0, "stable_for": 0.1}
    done = run(state, cluster, **options)
    assert "configuration override node/n3/disk: its node does not answer" in done["restored"]
    cluster.start("n3")
    cluster.wait(lambda: shown_by(cluster) == before, "n3 to find its override")
    assert run(state_info, cluster, path=path)["equal"]


def test_a_node_that_does_not_answer_keeps_its_overrides():
    shown = {"n1": {"a": "1"}, "n2": {"a": "2"}}
    earlier = agreement.joined({**shown, "n3": {"a": "2", "b": "3"}}, {})
    now = agreement.joined(shown, {})
    assert now != earlier and agreement.continued(now, earlier, ["n1", "n2"]) == earlier
