# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Configuration overrides and logging levels of a simulated cluster: listed, set and removed."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import settings
from support.clusters.fakes import run

API = "org.pragmatica.aether.api"


def put(cluster, **given):
    return run(settings, cluster, timeout=10.0, **given)


def shown(cluster, key):
    return [cluster.get(node, "/config/overrides").get(key) for node in cluster.ids]


def test_an_override_is_set_once_and_removed(three):
    plan = put(three, config={"app.a": "x"}, check_mode=True)
    assert plan["changed"] and shown(three, "app.a") == [None] * 3
    done = put(three, config={"app.a": "x"})
    assert done["diff"] == plan["diff"] and shown(three, "app.a") == ["x"] * 3
    assert not put(three, config={"app.a": "x"})["changed"]
    assert put(three)["settings"]["config"]["app.a"] == "x"
    assert put(three, config={"app.a": None})["changed"]
    assert shown(three, "app.a") == [None] * 3
    assert not put(three, config={"app.a": None})["changed"]


def test_an_override_for_one_node_is_refused(three):
    with pytest.raises(AetherError, match="into aether_config of that host") as caught:
        put(three, config={"app.b": 5}, node="n2")
    assert caught.value.kind == "cannot" and shown(three, "app.b") == [None] * 3


def test_a_logging_level(three):
    assert put(three, logging={API: "debug"})["settings"]["logging"] == {API: "DEBUG"}
    assert not put(three, logging={API: "DEBUG"})["changed"]
    assert put(three, logging={API: None})["settings"]["logging"] == {}
    assert put(three, logging={"my-logger": "INFO"}, check_mode=True)["changed"]


def test_a_secret_is_never_returned(three):
    done = put(three, config={"app.password": "geheim"})
    assert done["changed"] and "geheim" not in str(done)
    put(three, config={"app.password": None})


@pytest.mark.parametrize(
    "given",
    [
        {"config": {"a b": "x"}},
        {"config": {"a": ""}},
        {"config": {"app": {"greet": {"text": "Hello"}}}},
        {"logging": {API: "LOUD"}},
    ],
)
def test_bad_input_is_refused(three, given):
    with pytest.raises(AetherError) as caught:
        put(three, **given)
    assert caught.value.kind == "bad_input" and "'config' needs" in caught.value.message
