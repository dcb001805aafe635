# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an earlier run has left counts for the same change, and for no other."""

from __future__ import annotations

import time
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.times import utc
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    ordering,
)
from support.plays.planning import host, nodes, planned, running_site

DAY = 24 * 3600
OLD, NEW = "0123456789ab", "ba9876543210"


@pytest.mark.parametrize(
    ("days", "uptime", "in_play", "counts"),
    [
        (1, 90, True, True),
        (30, 90, True, False),  # the restart was given up
        (2, 1, True, False),  # another run has restarted this member
        (1, 90, False, False),  # a run for other hosts
        (-1, 90, True, False),  # a wrong clock
    ],
)
def test_the_note_of_a_restart(days, uptime, in_play, counts):
    noted = utc(time.time() - days * DAY)
    hosts = [{"id": "n2", "in_play": in_play, "seen": {"restart_since": noted}}]
    look = SimpleNamespace(uptimes={"n1": 90 * DAY, "n2": uptime * DAY})
    assert ordering.restart_began("", read_hosts(hosts), look) == (noted if counts else "")


def test_a_damaged_note_refuses_no_change():
    hosts = [{"id": "n2", "in_play": True, "seen": {"restart_since": "2026-0"}}]
    assert ordering.restart_began("", read_hosts(hosts), SimpleNamespace(uptimes={})) == ""


@pytest.fixture(scope="module")
def three():
    return running_site()


@pytest.mark.parametrize(("in_play", "trials"), [("n1 n2 n3", [1.0, 0, 0]), ("n2", [0])])
def test_the_first_restart_has_a_trial_if_others_follow(three, in_play, trials):
    hosts = [{**each, "in_play": each["id"] in in_play} for each in three.hosts()]
    plan = planned(three, "restart", hosts, trial_seconds=1.0)
    assert [step["trial"] for step in plan["steps"]] == trials


@pytest.mark.parametrize(
    ("builds", "is_named", "is_upgrade"),
    [
        (["NEW old"] * 3, True, False),
        (["NEW old"] * 3, False, False),  # aether_jar is set back
        (["NEW old", "new OLD", "NEW old"], True, False),  # resumed, or after half an upgrade
        (["NEW old", "NEW old", "NEW"], False, False),  # n3 was added after the upgrade
        (["NEW old", "old NEW", "NEW old"], True, False),  # a chown has changed the times on n2
        (["NEW old", "old NEW", "old NEW"], False, True),
        (["old NEW"] * 3, True, True),  # it was installed later, so it may never have run
        (["NEW"] * 3, False, True),
    ],
)
def test_a_rollback_is_told_from_an_upgrade(three, builds, is_named, is_upgrade):
    """``builds``: of each host, the last installed one first. It runs the one in capitals."""
    hosts = []
    for name, words in zip(three.names, builds):
        releases = [NEW if word == "new" else OLD for word in words.lower().split()]
        seen = host(three, name, release=NEW if "NEW" in words else OLD, releases=releases)
        hosts.append({**seen, "wanted_release": OLD, "installed": is_named})
    plan = planned(three, "upgrade", hosts)
    assert plan["previous_release"] == (NEW if is_upgrade else "")
    assert any("This is a rollback" in line for line in plan["summary"]) != is_upgrade
    assert any("Set aether_jar" in line for line in plan["remaining"]) == (
        is_named and not is_upgrade
    )


@pytest.mark.parametrize("note_of_n2", ["", "2020-01-31T22:00:00Z", "2026-0"])
def test_a_member_that_started_without_its_patches_is_not_left_out(three, note_of_n2):
    since = utc(three.world.now - DAY)
    notes = {"n1": since, "n2": note_of_n2, "n3": utc(three.world.now)}
    hosts = [
        {**host(three, name, maintained_at=note), "maintenance": "reboot"}
        for name, note in notes.items()
    ]
    plan = planned(three, "restart", hosts, since=since)
    assert [step["node"] for step in plan["steps"]] == ["n2"]


@pytest.mark.lengthy
def test_an_interrupted_restart_goes_on_with_those_that_ran_before_it():
    site = running_site()
    began = utc(site.world.now)
    site.step(site.plan("restart")["steps"][0])
    assert nodes(planned(site, "restart", since=began)) == ["n3", "n1"]
    with pytest.raises(AetherError, match="aether_since is 'yesterday'. Write a time in UTC"):
        planned(site, "restart", since="yesterday")

    # aether_window has ended that restart, and the hosts know since when it runs.
    plan = planned(site, "restart", [host(site, name, restart_since=began) for name in site.names])
    assert nodes(plan) == ["n3", "n1"] and plan["since"] == began
    assert f"This restart began at {began}, and" in plan["summary"][-1]

    site.play("restart", since=began)
    plan = planned(site, "restart", [host(site, name, restart_since=began) for name in site.names])
    assert len(plan["steps"]) == 3
    assert plan["summary"][-1].startswith("If this run ends early, continue with -e aether_since=")
