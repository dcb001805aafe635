# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Any text that Aether accepts comes back unchanged after a save and a restore."""

from __future__ import annotations

import json

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    settings,
    state,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.run_operation import run_operation
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.fingerprint import (
    fingerprint,
    not_from,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import State
from support.clusters.exact_text import KEY, PIECES, SHOP, fill, shown
from support.clusters.fakes import parameters
from support.files.stored_states import members

pytestmark = pytest.mark.lengthy


def task(operation, cluster, **options):
    """Run it as a playbook does, and check all that a person gets to read."""
    said = []
    given = parameters(operation, endpoints=cluster.endpoint_list(), api_key=KEY, **options)
    result = run_operation(operation, given, progress=said.append)
    assert not result.get("failed"), result["msg"]
    output = json.dumps([result, said], ensure_ascii=False)
    assert not any(text in output for text in (KEY, "sesame", "\\u001b", "\x85", "\u202e"))
    assert all(line.isprintable() for line in result["msg"].split("\n"))
    assert "\n\r" not in result["msg"] and "\n \n" not in result["msg"]
    return result


@pytest.mark.parametrize("seed", range(3))
def test_a_playbook_restores_what_it_has_saved(seed, tmp_path):
    path = str(tmp_path / "saved")
    with members(tmp_path).start_all() as cluster:
        blueprint = fill(cluster, seed)
        before = shown(cluster)
        task(state, cluster, state="saved", path=path)
    assert saved.read(path).text(SHOP) == blueprint
    assert len(list((tmp_path / "saved").rglob("*.*"))) == 3  # no name has become a file
    with members(tmp_path).start_all() as cluster:
        task(state, cluster, path=path)
        assert [shown(cluster, node) for node in cluster.ids] == [before] * 3
        assert not task(state, cluster, path=path)["changed"]


def test_settings_are_compared_exactly(tmp_path):
    config = {f"app.p{number}": piece for number, piece in enumerate(PIECES[:20])}
    config["app.all"] = "".join(PIECES)
    with members(tmp_path).start_all() as cluster:
        result = task(settings, cluster, config=config)
        assert shown(cluster)[0] == config
        assert result["settings"]["config"]["app.p0"] == "\t"
        assert not task(settings, cluster, config=config)["changed"]
        assert task(settings, cluster, config={"app.p0": " "})["changed"]


@pytest.mark.parametrize("copy", [{"a\tb": "1 2"}, {"a b": "1\t2"}])
def test_a_switchover_sees_a_blank_in_place_of_a_tab(copy):
    source = fingerprint(State(overrides={"a\tb": "1\t2"}))
    strays = not_from(source, fingerprint(State(overrides=copy)))
    assert len(strays) == 1 and strays[0].isprintable()
