# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the slices are, and whether every wanted instance is active."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.placement import (  # noqa: E501
    only_host_of,
    only_on,
    unsettled,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Instance
from support.clusters.builders import cluster, gone, member

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
CART, SHOP = "org.example:cart:1.0.0", "org.example:shop:1.0.0"


def placed(artifact, nodes, state="ACTIVE", reason=""):
    return tuple(Instance(artifact, n, state, reason) for n in nodes)


def running(everyone, instances, minimums=None, down=(), states=None, **differs):
    """A healthy cluster where ``instances`` run, each slice wanted as often as it is there."""
    targets = {}
    for instance in instances:
        targets[instance.artifact] = targets.get(instance.artifact, 0) + 1
    values = dict(
        instances=instances,
        targets=targets,
        minimums=minimums or {a: 1 for a in targets},
        lifecycle=dict({i: "ON_DUTY" for i in everyone}, **(states or {})),
    )
    values.update(differs)
    return cluster(*[gone(i) if i in down else member(i, everyone, **values) for i in everyone])


def test_a_member_may_have_the_only_instance_left():
    """The others still show that of n2, which has just stopped."""
    pair = placed(CART, ["n1", "n2"])
    for down, left in (["n2"], [CART]), ([], []):
        seen = running(THREE, pair, down=down)
        assert only_on(seen, "n1") == left and only_on(seen, "n3") == []
    single = running(THREE, placed(SHOP, ["n1"]))
    assert only_on(single, "n1") == [], "it never had another one"


def test_the_only_instance_of_a_slice_is_found():
    seen = running(THREE, placed(CART, THREE) + placed(SHOP, ["n2"]))
    assert only_host_of(seen, "n2") == [SHOP] and only_host_of(seen, "n1") == []


def test_a_slice_that_is_not_settled():
    seen = running(THREE, placed(CART, ["n1"]) + placed(CART, ["n2"], "ACTIVATING"))
    (sentence,) = unsettled(seen)
    assert "1 of 2 instances active (ACTIVATING on n2)" in sentence
    assert unsettled(running(THREE, placed(CART, THREE))) == []
    assert "unknown" in unsettled(running(THREE, (), down=THREE))[0]


def test_a_member_cut_off_has_no_say_though_it_still_sees_the_others():
    duty = dict.fromkeys(THREE, "ON_DUTY")
    seen = cluster(
        *[member(n, FIVE[:4], peers=frozenset(THREE), lifecycle=duty) for n in THREE],
        member("n4", FIVE[:4], lifecycle=dict(duty, n4="DRAINING")),
    )
    assert seen.reliable_ids == ("n1", "n2", "n3")
