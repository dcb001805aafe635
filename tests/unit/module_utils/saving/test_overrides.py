# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Configuration overrides: what most members show counts, and none is for a single node."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import agreement, saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import State
from support.files.stored_states import members, overrides


def test_the_overrides_of_most_members_count():
    told = {member: State(overrides={"k": "new"}) for member in ("n1", "n2", "n3")}
    for other in ({"k": "old"}, {"k": "new", "more": "1"}, {"other": None}):
        told["n1"] = State(overrides=other)
        found = agreement.agreement(told, {})
        assert (found.members, found.state.overrides) == (("n2", "n3"), {"k": "new"})
        assert [group["members"] for group in found.others] == [["n1"]]


def test_an_override_of_a_single_node_is_named_and_not_restored(tmp_path):
    path = str(tmp_path / "s")
    about = {"cluster": "aether", "at": "", "endpoints": [], "left_out": []}
    values = {"rack": "any", "node/n2/rack": "left"}
    with saved.writing(path) as folder:
        saved.finish(folder, about, State(overrides=values), {})
    with members(tmp_path).start_all() as cluster:
        assert "it is for one node: node/n2/rack." in cluster.task(state, path=path)["msg"]
        assert overrides(cluster) == {"rack": "any"}
