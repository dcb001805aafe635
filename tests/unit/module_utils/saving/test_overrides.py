# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Configuration overrides for single nodes: members that show different ones are right."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import agreement, saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import State
from hypothesis import given
from hypothesis import strategies as st
from support.files.stored_states import members, overrides

MEMBERS = ("n1", "n2", "n3")


def test_an_override_is_for_all_if_all_have_it_and_most_the_same():
    told = {"n1": {"a": "1", "b": "1"}, "n2": {"a": "1", "c": "2"}, "n3": {"a": "3", "c": "2"}}
    found = agreement.joined(told, {})
    own = {"node/n1/b": "1", "node/n2/c": "2", "node/n3/c": "2", "node/n3/a": "3"}
    assert found == {"a": "1", **own}


SHOWN = st.dictionaries(st.sampled_from(["a", "b", "a/b"]), st.sampled_from(["1", "2"]))


@pytest.mark.lengthy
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


def test_an_override_of_a_single_node_is_named_and_not_restored(tmp_path):
    path = str(tmp_path / "s")
    about = {"cluster": "aether", "at": "", "endpoints": [], "left_out": []}
    values = {"rack": "any", "node/n2/rack": "left"}
    with saved.writing(path) as folder:
        saved.finish(folder, about, State(overrides=values), {})
    with members(tmp_path).start_all() as cluster:
        assert "it is for one node: node/n2/rack." in cluster.task(state, path=path)["msg"]
        assert overrides(cluster) == {"rack": "any"}


def test_a_node_that_does_not_answer_keeps_its_overrides():
    shown = {"n1": {"a": "1"}, "n2": {"a": "2"}}
    earlier = agreement.joined({**shown, "n3": {"a": "2", "b": "3"}}, {})
    now = agreement.joined(shown, {})
    assert now != earlier and agreement.continued(now, earlier, ["n1", "n2"]) == earlier
