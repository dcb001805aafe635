# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The refusal of an input names its real reason."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (  # noqa: E501
    read_user_blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.count_rule import (  # noqa: E501
    read_rule,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import typed

ID = 'id = "org.example:shop:1.0.0"\n'
CART = 'artifact = "org.example:cart:1.0.0"'
SHOP = f"{ID}[[slices]]\n{CART}\n"
HUGE = "0x" + "f" * 5000


def findings(text):
    return read_user_blueprint(text)[1]


@pytest.mark.parametrize(
    "slices",
    [
        f"slices = [{{{CART}}}]",
        f"slices = [\n  {{{CART}, instances = 3}},\n]",
        f'"slices"=[{{{CART}}}]\n[deployment]\nstrategy = "rolling"',
    ],
)
def test_inline_slices_are_refused(slices):
    (finding,) = findings(ID + slices)
    assert "[[slices]]" in finding


def test_a_key_named_slices_in_another_section_is_no_inline_slice():
    assert findings(SHOP + "[config]\nslices = [1]\n") == []


@pytest.mark.parametrize("name", ["cart", "shop"])
def test_a_long_name_is_refused_for_its_length(name):
    assert findings(SHOP.replace(name, "a" * 182)) == []
    (finding,) = findings(SHOP.replace(name, "a" * 183))
    assert "limit of 200" in finding
    with pytest.raises(ValueError, match="limit of 200"):
        read_rule({"org.example:" + "a" * 183: 3})


@pytest.mark.parametrize(
    "line",
    ["instances = " + "9" * 5000, f"instances = {HUGE}", f"minAvailable = [{HUGE}]"],
    ids=["decimal", "hexadecimal", "in a list"],
)
def test_a_huge_number_is_no_valid_toml(line):
    (finding,) = findings(SHOP + line)
    assert finding == "The blueprint is not valid TOML: a whole number has more than 64 bits."


@pytest.mark.parametrize(
    ("entry", "host", "network"),
    [
        ("192.0.2.14/24", "192.0.2.14", "192.0.2.0/24"),
        ("192.0.2.14/255.255.255.0", "192.0.2.14", "192.0.2.0/24"),
        ("2001:db8::7/64", "2001:db8::7", "2001:db8::/64"),
    ],
)
def test_an_address_with_a_prefix_gets_both_meanings_offered(entry, host, network):
    with pytest.raises(ValueError, match=f"Use {host} for one host, or {network} for"):
        typed("aether_management_from", [entry])
