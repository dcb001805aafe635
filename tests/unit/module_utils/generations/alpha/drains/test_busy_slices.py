# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member that drains gets requests until its busy slices have their replacements."""

import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.counters import (
    Calls,
    Counters,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect import api
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    busy_slices,
    eviction,
)
from support.clusters.routed import artifact
from support.clusters.subscribers import connect, shop

pytestmark = pytest.mark.usefixtures("quick_routes")


def test_a_slice_is_busy_with_more_than_half_of_the_longest_time():
    calls = {"cart": Calls(1, 10.0), "mail": Calls(900, 5.0), "tax": Calls(2, 6.0)}
    assert busy_slices.busiest(calls) == {"cart", "tax"}
    assert busy_slices.busiest({"cart": Calls()}) == set()


@pytest.mark.lengthy
@pytest.mark.parametrize(("busy", "still_loaded"), [("cart", ["cart", "mail"]), ("mail", ["mail"])])
def test_it_leaves_between_the_replacement_and_the_unload(monkeypatch, busy, still_loaded):
    def leave_balancer():
        loaded.append(cluster.get("n2", "/api/node/slices").get("slices"))

    def read_counters(*_arguments):
        """The other slice has had far more calls, but a week ago."""
        now = time.monotonic()
        calls = {artifact(name): Calls(10**12, 10.0**12) for name in ("cart", "mail")}
        calls[artifact(busy)] = Calls(int(10 * now), now)
        calls[artifact("gone")] = Calls(int(now), 9 * now)
        return Counters(now, calls)

    monkeypatch.setattr(api.V1, "read_counters", read_counters)
    loaded = []
    with (
        shop(3, {"cart": 3, "mail": 3}, time_factor=0.4, unloads="cart=n3 mail=n3") as cluster,
        connect(cluster) as session,
    ):
        session.observe()
        assert eviction.Eviction(session, "n2", session.members, 0).run(leave_balancer) == ""
    assert sorted(loaded[0]) == [artifact(name) for name in still_loaded]
