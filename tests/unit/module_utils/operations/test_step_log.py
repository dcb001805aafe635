# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last lines of a run name what may have cost requests or messages."""

from contextlib import closing

import pytest
from ansible import constants
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    routes,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.run_end import last_notes
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState
from support.plays.simulated_plays import April

GRACEFUL = {"graceful": {"mark": "/mark", "timeout": 2}}


@pytest.fixture(autouse=True)
def folder_of_the_run(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))


def last_lines():
    run = RunState({"n1": {"aether__plan": {"plan": {"steps": []}}}}, "n1")
    return " ".join(last_notes(run, {}))


@pytest.mark.parametrize(
    ("settings", "is_stuck", "is_named"),
    [
        (GRACEFUL, False, False),
        (GRACEFUL, True, True),
        ({**GRACEFUL, "skips_drain": True}, False, True),
        ({"drains_first": True}, False, True),  # the task before it was refused
        ({}, False, False),  # nobody has asked for a drain
    ],
)
def test_a_member_that_stops_with_instances(tmp_path, monkeypatch, settings, is_stuck, is_named):
    with closing(April(tmp_path, monkeypatch, stuck_drain=is_stuck)) as plays:
        member = plays.cluster.hosts("cart")[-1]
        step = {"node": member, "action": "restart", "peers": plays.names, "drain": True}
        plays.step({**step, **settings})
    assert (f"{member} stopped without a complete drain" in last_lines()) == is_named


def test_lost_routes_do_not_hide_a_lost_subscription(tmp_path, monkeypatch):
    with closing(April(tmp_path, monkeypatch, subscribers="cart=messaging.orders")) as plays:
        plays.cluster.scale("cart", 1)
        plays.cluster.lose_routes()
        plays.task(routes)
    assert "Repaired the routes of cart and the subscription of cart at" in last_lines()
