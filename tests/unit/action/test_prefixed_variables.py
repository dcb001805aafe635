# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each variable has the prefix of the collection."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import options
from support.plays.checked_commands import checked


def test_no_variable_lacks_the_prefix():
    assert [name for name in options() if not name.startswith(("aether_", "ansible_"))] == []


def test_a_missing_blueprint_is_refused():
    assert "Correct aether_blueprint." in checked(play={"aether_blueprint": "shop.toml"})["msg"]
