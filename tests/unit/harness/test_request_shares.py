# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The shares that the quickstart prints."""

from client import Repeated
from request_shares import measure_shares
from support.clusters.routed import routed_cluster


def test_a_member_that_only_forwards_has_no_share():
    with routed_cluster(3, {"cart": 2}, time_factor=0.5) as cluster:
        addresses = dict(entry.split("=http://") for entry in cluster.endpoint_list(cluster.ids))
        client = Repeated([], every=0.5)
        client.once = lambda: cluster.unreachable("cart")
        with client:
            shares = dict(part.split() for part in measure_shares(addresses).split(", "))
        assert list(shares) == cluster.ids
        assert [name for name in shares if shares[name] != "0%"] == cluster.hosts("cart")
