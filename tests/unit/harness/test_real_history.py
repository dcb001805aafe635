# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which answers the rows with data of bin/test real accept."""

from __future__ import annotations

import math

import pytest
from real.harness.data.history import Entity, History, Reading, Record, Timer, Write, wrong_repeats

ALWAYS = math.inf
ABSENT = Reading(None)


def entity_after(*writes, timer=None):
    entity = Entity("e1", 4, timer=timer)
    entity.writes += writes
    return entity


def found(amount):
    return Reading(amount, "e1e1")


@pytest.mark.parametrize(
    ("writes", "safe_until", "allowed"),
    [
        ([Write(1, 10), Write(2, 20)], ALWAYS, [found(2)]),
        ([Write(1, 10), Write(2)], ALWAYS, [found(1), found(2)]),
        ([Write(1)], ALWAYS, [ABSENT, found(1)]),
        ([Write(1, 10), Write(None, 20)], ALWAYS, [ABSENT]),
        ([Write(1, 10), Write(2, 20)], 15, [found(1), found(2)]),
    ],
)
def test_only_writes_that_are_not_safe_may_be_lost(writes, safe_until, allowed):
    entity = entity_after(*writes)
    readings = [ABSENT, found(1), found(2), Reading(2, "damaged")]
    assert [reading for reading in readings if entity.allows(reading, safe_until)] == allowed


@pytest.mark.parametrize(
    ("timer", "allowed"), [(None, [0]), (Timer(30), [0, 1]), (Timer(30, 20), [1])]
)
def test_an_acknowledged_timer_fires_exactly_once(timer, allowed):
    entity = entity_after(Write(1, 10), timer=timer)
    readings = [found(1), Reading(1, "expired", 1), Reading(1, "expired", 2)]
    assert [each.expiries for each in readings if entity.allows(each, ALWAYS)] == allowed


def test_a_write_that_was_read_once_must_stay():
    entity = entity_after(Write(1, 10), Write(2))
    entity.settle(found(2))
    assert not entity.allows(found(1), ALWAYS)


def test_lost_writes_are_the_acknowledged_ones_after_the_reading():
    entity = entity_after(Write(1, 10), Write(2, 20), Write(3))
    assert entity.lost_writes(found(1)) == [20]


@pytest.mark.parametrize(
    ("record", "allowed"),
    [(Record(), [[], [4], [5]]), (Record(10), [[4], [5]]), (Record(10, 4), [[4]])],
)
def test_a_record_keeps_its_offset(record, allowed):
    answers = [[], [4], [5], [4, 5]]
    assert [offsets for offsets in answers if record.allows(offsets, ALWAYS)] == allowed


def test_only_recent_messages_may_come_twice():
    assert wrong_repeats({1, 2, 3}, {2: 10, 3: 20}, since=15) == {1, 2}


def test_the_history_outlasts_a_command(tmp_path):
    history = History({"e1": entity_after(Write(1, 10), timer=Timer(30, 20))}, {"r2": Record(5, 0)})
    history.save(tmp_path / "history.json")
    assert History.load(tmp_path / "history.json") == history
