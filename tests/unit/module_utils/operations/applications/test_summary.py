# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The sentence that says what becomes of a slice or a blueprint."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.slice_plan import (  # noqa: E501
    Change,
    SlicePlan,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    messages,
)

SHOP, CART = "org.example:shop:1.0.0", "org.example:cart:1.0.0"


@pytest.mark.parametrize(
    ("change", "said"),
    [
        (Change(SHOP, "2 -> 3"), "2 -> 3"),
        (Change(CART, "2 -> 3"), f"{CART}: 2 -> 3"),
        (Change(CART, "1.1.0", is_replaced=True), f"{CART} -> 1.1.0"),
        (Change(SHOP, "1.1.0", is_replaced=True), f"{SHOP} -> 1.1.0"),
    ],
)
def test_the_name_is_repeated_only_before_a_new_version(change, said):
    plan = SlicePlan(differences=[change])
    assert messages.summary(SHOP, "is applied", plan) == f"{SHOP} is applied: {said}."
