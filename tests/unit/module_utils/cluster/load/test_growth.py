# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How long the heaps and the DHT last."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.load import growth

MB = 2**20


def readings(seconds, megabytes=1.0, keys=3):
    """A checkpoint every 30 s, and a heap whose garbage comes and goes."""
    return [
        growth.Reading(
            at, at // 30 * megabytes * MB, at // 30 * keys, (100 + at % 60) * MB, 500 * MB
        )
        for at in range(0, seconds + 1, 20)
    ]


@pytest.mark.parametrize("members", [3, 5])
def test_three_members_keep_each_block(members):
    """Together they write 3 MB in 30 s, and 350 MB of each heap are free."""
    each = growth.growth_of(readings(300, megabytes=3 / members))
    forecast = growth.forecasts({f"app-{n}": each for n in range(members)})["app-0"]
    assert forecast.heap == pytest.approx(350 / (3 * 3 / members) * 30, rel=0.05)
    assert forecast.dht == pytest.approx(40_000 / 3 * 30, rel=0.05)


def test_a_member_that_writes_nothing_still_gets_the_blocks_of_others():
    idle = growth.growth_of(readings(300, megabytes=0))
    assert growth.forecasts({"idle": idle})["idle"].heap == growth.HORIZON
    busy = growth.growth_of(readings(300))
    assert growth.forecasts({"idle": idle, "busy": busy})["idle"].heap < 86400


def test_one_burst_is_no_rate_but_one_in_each_hour_is():
    def bursts(seconds):
        return [each._replace(keys=(each.at + 3580) // 3600 * 900) for each in readings(seconds)]

    assert growth.growth_of(bursts(300)).keys_per_second == 0
    assert growth.growth_of(bursts(6 * 3600 + 600)).keys_per_second == pytest.approx(0.25, rel=0.05)


def test_the_first_minutes_give_no_forecast():
    assert growth.growth_of([]) is growth.growth_of(readings(100)) is None
