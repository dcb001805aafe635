# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which saved states count as passed over."""

import json

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.states.state_history import (
    survey,
)

CART, WIKI, NEXT_WIKI = "a:cart:1", "a:wiki:1", "a:wiki:2"


def save(folder, number, *slices, **manifest):
    path = folder / f"shop-20261201T000000Z-{number}"
    path.mkdir()
    about = {"number": number, "cluster": "shop", "format": 1, **manifest}
    blueprints = [{"slices": [{"artifact": name}]} for name in slices]
    (path / "manifest.json").write_text(json.dumps(about))
    (path / "state.json").write_text(json.dumps({"blueprints": blueprints}))
    return path


def passed_over(folder):
    return {s["number"]: s["slices"] for s in survey(str(folder), "shop")["passed_over"]}


@pytest.mark.parametrize("deployed", [WIKI, NEXT_WIKI])
@pytest.mark.parametrize("restored", [[], [CART], [CART, "a:wiki:0"]])
def test_lost_slices_are_named_until_they_are_back(tmp_path, restored, deployed):
    save(tmp_path, 9, WIKI, format=3)
    save(tmp_path, 1000, *restored)
    save(tmp_path, 1001, *restored, "a:other:1")
    assert passed_over(tmp_path) == {"9": [WIKI]}
    save(tmp_path, 1002, deployed)
    assert passed_over(tmp_path) == {}


@pytest.mark.parametrize(
    ("number", "manifest"),
    [(10, {}), (1000, {"format": 3}), (1000, {"passed_over": []}), (1000, {"cluster": "other"})],
)
def test_an_undeployed_application_is_no_loss(tmp_path, number, manifest):
    save(tmp_path, 9, CART, WIKI, format=3)
    save(tmp_path, number, CART, **manifest)
    assert passed_over(tmp_path) == {}


def test_a_damaged_state_is_named_until_it_is_removed(tmp_path):
    damaged = save(tmp_path, 9, WIKI)
    (damaged / "manifest.json").write_text("[")
    save(tmp_path, 1000, passed_over=[damaged.name])
    assert passed_over(tmp_path) == {"9": []}
    damaged.rename(tmp_path / "aside")
    assert passed_over(tmp_path) == {}
