# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The defaults of variables are those that their descriptions name."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    correct_answers,
    corrected,
    options,
)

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
