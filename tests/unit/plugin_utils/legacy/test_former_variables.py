# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Variables, role parameters, filters and keepers of earlier releases mean what they meant."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keepers import report_from
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import (
    Keepers,
    Version,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    correct_answers,
    corrected,
    options,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.legacy.filters import node_service
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NO_STEP

ROLES = Path(__file__).resolve().parents[4] / "roles"
MAY_BE_EMPTY = [n for n, o in options().items() if "empty if" in str(o.get("description")).lower()]


@pytest.mark.parametrize("name", MAY_BE_EMPTY)
def test_an_empty_value_with_a_documented_meaning_stays_empty(name):
    assert not corrected({name: ""}).get(name)
    given = {name: ""}
    correct_answers(given, [name], {})
    assert not given.get(name, options()[name].get("default", "not set"))


def test_each_default_of_a_role_is_that_of_its_description():
    for path in ROLES.glob("*/defaults/main.yml"):
        specs = yaml.safe_load((path.parents[1] / "meta" / "argument_specs.yml").read_text())
        described = specs["argument_specs"]["main"].get("options", {})
        for name, value in (yaml.safe_load(path.read_text()) or {}).items():
            if "{{" not in str(value):
                assert described.get(name, {}).get("default", value) == value, (path, name)


def test_the_filter_node_service_takes_a_step_of_today():
    step = {**NO_STEP.as_data(), "action": "restart", "release": "0123456789ab"}
    made = node_service({}, step, {})
    assert made["service"]["release"] == made["wanted"]["release"] == "0123456789ab"


def test_one_of_the_first_keepers_is_not_waited_for_although_its_member_leads():
    version = Version(3, "2026-12-01T00:00:00Z", "abc")
    old = {"cluster": "aether", **version._asdict()}
    new = {**old, "versions": [version._asdict()]}
    told = {"n1": report_from(old), "n2": report_from(new), "n3": report_from(new)}
    assert Keepers("n2", tuple(told), told, leader="n1").restorers(version) == ["n2", "n3", "n1"]
