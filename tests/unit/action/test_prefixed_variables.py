# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each variable has the prefix of the collection, and those that had none keep their name, too."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.action import aether_inventory_check
from ansible_collections.pragmatica.aether.plugins.lookup import _variable
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import options
from ansible_collections.pragmatica.aether.plugins.plugin_utils.plain import plain
from support.plays.checked_commands import checked

FORMER = {
    former: name
    for name, option in options().items()
    for former in option.get("aliases", ())
    if "play" in option
}
# As -e gives a value, and as the module gets it.
VALUES = {"bool": ("yes", True), "int": ("3", 3), "str": ("shop", "shop")}


def option_of(former, **variables):
    lookup = _variable.LookupModule(templar=SimpleNamespace(template=plain))
    return lookup.run([FORMER[former]], variables)[0]


def test_only_former_names_lack_the_prefix():
    without = {name for name in options() if not name.startswith(("aether_", "ansible_"))}
    assert without == set(FORMER) and len(without) == 13


@pytest.mark.parametrize("former", FORMER)
def test_both_names_reach_the_module_in_their_type(former):
    given, meant = VALUES[options()[former]["type"]]
    assert option_of(former, **{former: given}) == meant
    assert option_of(former, **{FORMER[former]: given}) == meant
    assert option_of(former, **{former: given, FORMER[former]: ""}) == meant
    assert option_of(former) is None


def test_the_present_name_wins_also_if_it_is_false():
    assert option_of("prune", prune=True, aether_prune=False) is False


def test_a_former_name_of_the_command_does_not_lose_silently(monkeypatch):
    monkeypatch.setattr(aether_inventory_check, "given_by_command", {"instances": "5"}.get)
    assert "failed" not in checked(play={"instances": "5"})
    refused = checked(play={"instances": "5", "aether_instances": 3})
    assert "instances is the old name of aether_instances" in refused["msg"]


def test_a_missing_blueprint_is_refused_by_the_name_that_was_used():
    assert "Correct aether_blueprint." in checked(play={"aether_blueprint": "shop.toml"})["msg"]
