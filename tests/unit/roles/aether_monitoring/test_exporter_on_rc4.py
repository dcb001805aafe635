# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter follows members whose ids change with each start."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import (
    Processes,
    Trouble,
    View,
)
from simrc4.testing import Cluster
from simrc4.world import SECRET
from support.hosts.scraping import asking, scrape

FIVE = ("n1", "n2", "n3", "n4", "n5")


def view_of(own, voters, live):
    def names(ids):
        return frozenset(node_id.partition("-")[0] for node_id in ids)

    (name,) = names([own])
    return View(
        "url",
        name,
        name,
        ready=True,
        peers=names(live),
        cluster_size=len(voters),
        core_nodes=names(voters),
        lifecycle=dict.fromkeys(names(live), "ON_DUTY"),
        processes=Processes(own, tuple(voters), tuple(live)),
    )


@pytest.mark.lengthy
def test_members_that_the_configuration_lacks_have_names_and_raise_nothing(exporter):
    with Cluster(time_factor=0.1, streams="entity:orders/8") as cluster:
        cluster.form(5)
        watcher = asking(exporter, cluster.endpoint_list()[:4], cluster_secret=SECRET)
        scrape(exporter, watcher)
        numbers = scrape(exporter, watcher)
    assert numbers.of_nodes("aether_member_up") == dict.fromkeys(FIVE, 1)
    assert numbers("aether_member_unasked", node="n5") == 1
    assert numbers("aether_cluster_data_whole") == 1


def test_lost_member_stays_when_another_one_takes_its_seat(exporter):
    roster = exporter.roster.Roster(FIVE, ())
    keepers = exporter.roster.KeepersWord.of([])
    first = [f"{name}-1" for name in FIVE]
    roster.follow([view_of(own, first, first) for own in first], keepers)
    live = [*first[:3], "n4-2"]
    roster.follow([view_of(own, [*live, "n4-1"], live) for own in live], keepers)
    assert roster.members == FIVE


@pytest.mark.parametrize(("third", "unknown"), [("n3-1", set()), ("n3-2", {"n3"})])
def test_member_with_a_new_process_at_another_address_is_not_down(exporter, third, unknown):
    addresses = exporter.addresses.Addresses([])
    first = ["n1-1", "n2-1", "n3-1"]
    addresses.follow([view_of(own, first, first) for own in first], (), FIVE[:3])
    now = [*first[:2], third]
    silent = replace(View("url", "n3"), trouble=Trouble("down", "no connection"))
    look = Look(FIVE[:3], (*(view_of(own, now, now) for own in now[:2]), silent))
    assert addresses.unknown(look, ()) == unknown
