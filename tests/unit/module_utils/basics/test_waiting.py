# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits end, say what they wait for, and know what "stable" means. Time is made up."""

from __future__ import annotations

import itertools
from unittest import mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics import waiting
from hypothesis import given
from hypothesis import strategies as st


class Clock:
    def __init__(self):
        self.now = 0.0

    def monotonic(self):
        return self.now

    def sleep(self, seconds):
        assert seconds > 0
        self.now += seconds


def wait(clock, poll, timeout, **options):
    with mock.patch.object(waiting, "time", clock):
        return waiting.wait_until(poll, timeout, **options)


def waited(condition, timeout, **options):
    clock = Clock()

    def poll():
        return condition(clock.now), "at %.1f" % clock.now

    return wait(clock, poll, timeout, **options), clock.now


@pytest.mark.parametrize(("holds", "timeout"), [(True, 60), (False, 0)])
def test_it_is_asked_once_if_it_holds_or_there_is_no_time(holds, timeout):
    result, now = waited(lambda t: holds, timeout)
    assert (result.met, result.polls, now) == (holds, 1, 0)


@given(st.floats(0, 120), st.floats(0.1, 120))
def test_a_wait_ends_by_its_deadline_and_notices_within_a_pause(true_at, timeout):
    result, now = waited(lambda t: t >= true_at, timeout)
    assert now <= timeout + 0.011
    if true_at <= timeout - 1.0:
        assert result.met and now <= true_at + 1.0
    if true_at > timeout + 0.02:
        assert not result.met


def test_stable_means_without_interruption():
    result, now = waited(lambda t: t < 1 or t > 4, 10, stable_for=3)
    assert result.met and now >= 7
    flapping, _ = waited(lambda t: int(t) % 2 == 0, 10, stable_for=3)
    assert not flapping.met


def test_a_first_look_that_is_slow_does_not_count_against_what_is_stable():
    """It opens the connections."""
    clock, looks = Clock(), iter([0.1])

    def poll():
        clock.now += next(looks, 0.03)
        return True, "stable"

    result = wait(clock, poll, 0, stable_for=3)
    assert result.met and 3 <= clock.now < 3.5


def test_progress_does_not_follow_each_flicker():
    said, words = [], itertools.cycle(["9 run", "11 run"])
    wait(Clock(), lambda: (False, next(words)), 21, progress=said.append)
    assert said == ["9 run", "11 run"]


def test_progress_reminds_of_a_long_wait_with_its_duration():
    said = []
    wait(Clock(), lambda: (False, "same"), 45, progress=said.append)
    assert said in (["same", "same (30 s)"], ["same", "same (31 s)"])


def test_progress_is_shorter_than_the_sentence_for_an_error():
    said = []
    sentence = "org.example:cart:1.0.0 is on n1:host:8090."
    result = wait(Clock(), lambda: (False, sentence), 1, progress=said.append)
    assert said == ["cart:1.0.0 is on n1:host:8090."]
    assert result.last == sentence


def test_a_wait_says_its_purpose_and_only_later_what_is_missing():
    said = []
    purpose = "Waiting for n1 to answer."
    waited = waiting.wait_until(lambda: (False, "No connection."), 40, said.append, purpose=purpose)
    assert said[0] == purpose
    assert said[1].startswith(f"{purpose} No connection. (3")
    assert (len(said), waited.last) == (2, "No connection.")
