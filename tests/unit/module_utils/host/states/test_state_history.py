# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which saved states count as passed over."""

import json

from ansible_collections.pragmatica.aether.plugins.module_utils.host.states.state_reports import (
    survey,
)

WIKI = "a:wiki:1"


def save(folder, number, *slices, **manifest):
    path = folder / f"shop-20261201T000000Z-{number}"
    path.mkdir()
    about = {"number": number, "cluster": "shop", "format": 1, **manifest}
    blueprints = [{"slices": [{"artifact": name}]} for name in slices]
    (path / "manifest.json").write_text(json.dumps(about))
    (path / "state.json").write_text(json.dumps({"blueprints": blueprints}))
    return path


def passed_over(folder):
    return [state["number"] for state in survey(str(folder), "shop")["passed_over"]]


def test_a_damaged_state_is_named_until_it_is_removed(tmp_path):
    damaged = save(tmp_path, 9, WIKI)
    (damaged / "manifest.json").write_text("[")
    save(tmp_path, 1000, passed_over=[damaged.name])
    assert passed_over(tmp_path) == ["9"]
    damaged.rename(tmp_path / "aside")
    assert passed_over(tmp_path) == []
