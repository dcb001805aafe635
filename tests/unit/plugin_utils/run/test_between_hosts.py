# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which members a user's play demands between two hosts."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.batch import (
    demand_after,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState


def demanded(healthy, members, steps, later, window_ends_at=None):
    """Each letter is a host and its node."""
    planned = [{"host": host, "node": host, "action": action} for host, action in steps.items()]
    result = {
        "plan": {"members": list(members), "baseline": list(healthy), "steps": planned},
        "cluster": {"members": [{"id": node, "healthy": node in healthy} for node in "abcde"]},
    }
    hostvars = {host: {"aether__plan": result} for host in "abcde"}
    if window_ends_at:
        hostvars[window_ends_at]["aether__left"] = {"members": list(healthy)}
    return "".join(demand_after(RunState(hostvars, "a"), later).healthy)


@pytest.mark.parametrize(
    ("healthy", "members", "steps", "later", "expected"),
    [
        ("abc", "abc", {}, "bc", "abc"),
        ("ac", "abc", {}, "c", "ac"),
        ("abc", "abcde", {"d": "join", "e": "join"}, "e", "abcd"),
        ("abcde", "abc", {"d": "stop", "e": "stop"}, "", "abc"),
        ("", "abc", dict.fromkeys("abc", "form"), "c", ""),
        ("", "abc", dict.fromkeys("ab", "form"), "c", "ab"),
    ],
    ids=["no steps", "was down", "has joined", "has left", "forms", "has formed"],
)
def test_the_demand_follows_the_steps(healthy, members, steps, later, expected):
    assert demanded(healthy, members, steps, later) == expected


def test_no_node_is_demanded_that_the_window_has_left_for_later():
    assert demanded("abc", "abcde", {"d": "join", "e": "join"}, "", window_ends_at="d") == "abc"
