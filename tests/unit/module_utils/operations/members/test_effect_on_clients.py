# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a plan says about clients, and when its steps are not graceful after all."""

from contextlib import closing

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from support.clusters.routed import artifact
from support.plays.simulated_plays import April

IS_DOWN = "A slice with one instance is down while its member stops: mail."


@pytest.fixture
def three(tmp_path, monkeypatch):
    with closing(April(tmp_path, monkeypatch, 3)) as plays:
        yield plays


def deploy(plays, **counts):
    for name in counts:
        plays.put_jar(artifact(name))
    plays.cluster.deploy("shop", **counts)


def plan(plays, settings, change="restart", **options):
    hosts = [{**host, **settings} for host in plays.hosts()]
    result = plays.task(plan_info, hosts=hosts, change=change, allow_overload=True, **options)
    return result["plan"]


def test_without_slices_no_step_is_graceful_and_nothing_is_said(tmp_path, monkeypatch):
    monkeypatch.setattr(April, "first_deployment", lambda _plays: None)
    with closing(April(tmp_path, monkeypatch, 3)) as plays:
        planned = plan(plays, {"graceful": True})
    assert planned["skips_drains"]
    assert not [line for line in planned["summary"] if "drain" in line or "Requests" in line]


def test_a_single_instance_is_named_if_its_member_stops_without_a_drain(three):
    deploy(three, cart=2, mail=1)
    [member] = three.cluster.hosts("mail")
    removal = {"change": "remove", "remove": [member], "allow_even": True, "allow_small": True}
    assert IS_DOWN in plan(three, {})["summary"]
    assert IS_DOWN in plan(three, {}, **removal)["summary"]
    assert IS_DOWN in plan(three, {"tries_drain": True})["summary"]
    graceful = plan(three, {"graceful": True})
    assert not graceful["skips_drains"] and " down " not in " ".join(graceful["summary"])


@pytest.mark.lengthy
def test_a_single_instance_is_named_if_a_graceful_step_has_no_drain(three):
    deploy(three, cart=3, news=3, posts=3, tax=3, mail=1)
    summary = " ".join(plan(three, {"graceful": True})["summary"])
    assert "down while its member stops: mail." in summary


@pytest.mark.parametrize(("has_path", "words"), [(False, "does not ask"), (True, "also compares")])
def test_the_plan_says_what_a_trial_checks(three, has_path, words):
    summary = " ".join(plan(three, {"checks_application": has_path}, trial_seconds=60)["summary"])
    assert "has a trial of 60 s" in summary and words in summary
