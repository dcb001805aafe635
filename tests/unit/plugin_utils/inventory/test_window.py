# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""aether_window and aether_pause: their values, and what they mean for the next step."""

from __future__ import annotations

from datetime import datetime, timezone

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import Step
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import typed
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.window import window
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import steps_left as module
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.steps_left import (
    needs_window,
    pauses,
    steps_left,
)
from support.plays.windows import CLOSED, OPEN, hostvars


def at(hour, minute=0):
    return datetime(2026, 7, 1, hour, minute, tzinfo=timezone.utc)


@pytest.mark.parametrize(
    "text, inside, outside",
    [
        ("22:00-04:00 UTC", [at(22), at(23, 59), at(0), at(3, 59)], [at(4), at(12), at(21, 59)]),
        ("9:30-17:00 UTC", [at(9, 30), at(16, 59)], [at(9, 29), at(17), at(0)]),
        ("22:00-04:00 Europe/Berlin", [at(20), at(1, 59)], [at(19, 59), at(2)]),
    ],
)
def test_hours(text, inside, outside):
    assert all(window(text).is_open(now) for now in inside)
    assert not any(window(text).is_open(now) for now in outside)


@pytest.mark.parametrize(
    "name, value, sentence",
    [
        ("aether_window", "22-4", "like 22:00-04:00"),
        ("aether_window", "22:00-25:00", "like 22:00-04:00"),
        ("aether_window", "22:00-22:00", "must not end when it begins"),
        ("aether_window", "22:00-04:00 Mars/Base", "does not know the time zone Mars/Base"),
        ("aether_window", "22:00-04:00 ../../etc/passwd", "does not know the time zone"),
        ("aether_pause", "soon", "a number of seconds, or 'key'"),
        ("aether_pause", -5, "a number of seconds, or 'key'"),
        ("aether_pause", "key", "without a terminal"),
    ],
)
def test_wrong_values(name, value, sentence):
    with pytest.raises(ValueError, match=sentence):
        typed(name, value)


def test_values():
    assert typed("aether_pause", 30) == "30" and typed("aether_pause", "") is None
    assert typed("aether_window", " 22:00-04:00 ") == "22:00-04:00"


@pytest.mark.parametrize(
    "action, new, change, needed",
    [
        ("restart", False, "upgrade", True),
        ("stop", False, "remove", True),
        ("join", True, "add", True),
        ("join", False, "start", False),  # a member that is down
        ("join", True, "replace", False),  # its former host is stopped
        ("form", True, "start", False),
        ("restart", False, "full_restart", False),
    ],
)
def test_steps_that_help_need_no_window(action, new, change, needed):
    assert needs_window(Step("n1", action, seats=5, new=new), change) is needed


# --- the next step of a plan ----------------------------------------------------------------------


def test_steps_left_when_the_window_is_closed():
    left = steps_left(hostvars(aether_window=CLOSED), "c")
    assert "Left to do: c, a." in left["msg"] and left["members"] == ["a", "b", "c"]
    assert left["since"] == "2026-07-01T22:00:00Z"


@pytest.mark.parametrize("variables", [{}, {"aether_window": ""}, {"aether_window": OPEN}])
def test_nothing_is_left_while_the_window_is_open(variables):
    assert steps_left(hostvars(**variables), "c") == {}


def test_what_was_left_in_this_run():
    known = hostvars()
    assert steps_left(known) == {}
    known["b"]["aether__left"], known["c"]["aether__left"] = {}, {"msg": "later"}
    assert steps_left(known) == {"msg": "later"}


def test_a_closed_window_of_one_cluster_does_not_end_the_changes_of_another():
    known = hostvars(groups={"blue": list("abc"), "green": ["g"]})
    known["c"]["aether__left"] = {"msg": "later"}
    known["g"] = {}
    assert steps_left(known, group="green") == {}
    known["g"]["aether__plan"] = {"plan": {"at": 2.0, "steps": [{"host": "g", "play": 2}]}}
    assert module.planned(known, 2) == ["g"]
    assert steps_left(known, group="blue") == {"msg": "later"}


def test_pause_comes_between_two_members():
    known = hostvars(aether_pause=30)
    assert [pauses(known, i) for i in "bca"] == [False, True, True]
    assert not pauses(hostvars(), "c") and not pauses(hostvars(aether_pause=0), "c")
    assert not pauses(hostvars(aether_pause=30, aether_window=CLOSED), "c")
