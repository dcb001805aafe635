# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The release after rc4 drops a dead voter, so a cluster of five has four for a while."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import node
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info

pytestmark = pytest.mark.lengthy


@pytest.fixture
def site(formed):
    return formed(5, drops_dead_voters=True)


@pytest.fixture
def without_n4(site):
    site.shut_down("n4")
    site.world.advance(60)
    assert site.seats() == (4, 5)
    return site


def test_a_shrink_stops_its_second_member(site):
    site.play("remove", remove=["n4", "n5"])
    assert site.is_whole() and site.seats() == (3, 3)


def test_a_shrink_removes_a_dead_member_and_a_live_one(without_n4):
    without_n4.unreachable = {"n4"}
    without_n4.play("remove", remove=["n4", "n5"], remove_dead=True)
    assert without_n4.is_whole() and without_n4.seats() == (3, 3)


def test_site_brings_the_member_back_and_opens_no_seats(without_n4):
    without_n4.play()
    assert without_n4.is_whole() and without_n4.seats() == (5, 5)
    assert without_n4.touched == ["n4"]


def test_status_calls_the_member_down(without_n4):
    attention = str(without_n4.task(info)["attention"])
    assert "n4 does not answer. Start its host." in attention
    assert "growth" not in attention and "has no seat" not in attention


def test_no_member_stops_that_has_to_return(without_n4):
    with pytest.raises(AetherError) as raised:
        without_n4.task(node, name="n2", state="stopped")
    assert [refusal["code"] for refusal in raised.value.data["refusals"]] == ["open_seats"]
