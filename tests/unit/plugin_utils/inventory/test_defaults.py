# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An empty value stays empty where its description gives it a meaning."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    correct_answers,
    corrected,
    options,
)

MAY_BE_EMPTY = [n for n, o in options().items() if "empty if" in str(o.get("description")).lower()]


@pytest.mark.parametrize("name", MAY_BE_EMPTY)
def test_an_empty_value_with_a_documented_meaning_stays_empty(name):
    assert not corrected({name: ""}).get(name)
    given = {name: ""}
    correct_answers(given, [name], {})
    assert not given.get(name, options()[name].get("default", "not set"))
