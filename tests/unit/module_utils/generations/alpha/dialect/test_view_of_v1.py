# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a member of v1 shows becomes a view."""

from __future__ import annotations

import contextlib

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client, Endpoint
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import View
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from support.clusters.fakes import spoken

SHOP, CART = "org.example:shop:1.0.0", "org.example:cart:1.0.0"
OLD = "org.example:cart-former:1.0.0"


@pytest.mark.parametrize("is_wanted", [True, False])
def test_an_old_entry_of_a_slice_without_a_blueprint_proves_nothing(is_wanted):
    """It is wanted only if it has a version."""
    said = spoken(View("http://n1", node_id="n1", evidence=(("blueprint " + SHOP, "1 slices"),)))
    slices = [{"artifact": a, "targetInstances": 1, "version": "1.0.0"} for a in (CART, OLD)]
    if not is_wanted:
        del slices[1]["version"]
    said[v1.SLICES] = 200, {"slices": slices}
    said["/api/blueprint/" + SHOP] = 200, {"id": SHOP, "slices": [{"artifact": CART}]}

    def answer(request):
        status, document = said[request.url.path]
        return httpx.Response(status, json=document)

    member = Endpoint("http://n1", "n1")
    with contextlib.closing(Client([member], transport=httpx.MockTransport(answer))) as client:
        seen = v1.read_view(client, member)
    assert seen.trouble is None
    assert ("slice " + CART, "1 wanted") in seen.evidence
    assert not any(OLD in what for what, _value in seen.evidence)
    assert (OLD in seen.targets) is is_wanted
