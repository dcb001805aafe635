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
    plan_info,
    resume,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    node,
    trial,
)
from simnode.testing import SimCluster
from support.clusters.fakes import host, run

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
    assert resume.restart_began("", read_hosts(hosts), look) == (noted if counts else "")


def test_a_damaged_note_refuses_no_change():
    hosts = [{"id": "n2", "in_play": True, "seen": {"restart_since": "2026-0"}}]
    assert resume.restart_began("", read_hosts(hosts), SimpleNamespace(uptimes={})) == ""


def upgrade(cluster, upgraded):
    hosts = [
        dict(host(cluster, i, release=NEW if i in upgraded else OLD), wanted_release=NEW)
        for i in cluster.ids
    ]
    return run(plan_info, cluster, change="upgrade", hosts=hosts, trial_seconds=1.0)["plan"][
        "steps"
    ]


@pytest.mark.parametrize(
    ("upgraded", "trials"),
    [
        ([], [(1.0, ""), (0, ""), (0, "")]),
        (["n2"], [(1.0, "n2"), (0, "")]),
        (["n2", "n3"], [(0, "")]),
    ],
)
def test_an_upgrade_has_a_trial_until_a_second_member_has_the_release(three, upgraded, trials):
    assert [(step["trial"], step["untried"]) for step in upgrade(three, upgraded)] == trials


@pytest.mark.parametrize(
    ("builds", "is_named", "has_trial"),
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
def test_a_rollback_has_no_trial(three, builds, is_named, has_trial):
    """``builds``: of each host, the last installed one first. It runs the one in capitals."""
    hosts = []
    for name, words in zip(three.ids, builds):
        releases = [NEW if word == "new" else OLD for word in words.lower().split()]
        seen = host(three, name, release=NEW if "NEW" in words else OLD, releases=releases)
        hosts.append({**seen, "wanted_release": OLD, "installed": is_named})
    plan = run(plan_info, three, change="upgrade", hosts=hosts, trial_seconds=60)["plan"]
    assert any(step["trial"] for step in plan["steps"]) == has_trial
    assert plan["previous_release"] == (NEW if has_trial else "")
    assert any("This is a rollback" in line for line in plan["summary"]) != has_trial
    assert any("Set aether_jar" in line for line in plan["remaining"]) == (
        is_named and not has_trial
    )


def test_no_other_member_stops_if_the_upgraded_one_is_worse(monkeypatch):
    monkeypatch.setattr(trial, "PATIENCE", 1.0)
    with SimCluster(3) as cluster:
        cluster.start_all()
        step = upgrade(cluster, ["n2"])[0]
        cluster.set("n2", heap=0.9)
        given = {"name": step["node"], "state": "restarted", "step": step}
        with pytest.raises(AetherError) as caught:
            run(node, cluster, on_host=pytest.fail, **given)
    assert "heap of n2" in caught.value.message
    assert "upgrade -e aether_release=" + OLD in caught.value.message


@pytest.mark.parametrize("note_of_n2", ["", "2020-01-31T22:00:00Z", "2026-0"])
def test_a_member_that_started_without_its_patches_is_not_left_out(three, note_of_n2):
    since = utc(time.time() - DAY)
    notes = {"n1": since, "n2": note_of_n2, "n3": utc()}
    hosts = [
        {**host(three, name, maintained_at=note), "maintenance": "reboot"}
        for name, note in notes.items()
    ]
    plan = run(plan_info, three, change="restart", since=since, hosts=hosts)["plan"]
    assert [step["node"] for step in plan["steps"]] == ["n2"]
