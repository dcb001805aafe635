# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a plan says about clients, and about the trial of its canary."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    health_checks,
)
from support.hosts.balancer_keepers import USING, Keepers
from support.plays.planning import planned, running_site

GRACEFUL = {"graceful": True, "has_keeper": True, "keeper_port": 1}


@pytest.fixture(scope="module")
def site():
    return running_site(has_slice=True)


def summary(site, settings, **options):
    hosts = [{**host, **settings} for host in site.hosts()]
    return " ".join(planned(site, "restart", hosts, allow_overload=True, **options)["summary"])


def test_without_slices_nothing_is_said_about_clients():
    said = summary(running_site(), GRACEFUL)
    assert "drain" not in said and "Requests" not in said


@pytest.mark.parametrize(
    ("settings", "words"), [({}, "Requests can fail"), ({"graceful": True}, "Without keepers")]
)
def test_the_plan_says_why_requests_can_fail(site, settings, words):
    assert words in summary(site, settings)


def test_the_plan_names_members_that_nobody_checks(site, monkeypatch):
    keepers = Keepers(None)
    keepers.seen = {"n1": [USING], "n2": []}
    monkeypatch.setattr(health_checks, "ask_for_balancers", keepers.ask)
    said = summary(site, GRACEFUL)
    assert "come from lb." in said and "of n2, and no hook is set" in said
    assert "no hook" not in summary(site, {**GRACEFUL, "has_hooks": True})


@pytest.mark.parametrize(("has_path", "words"), [(False, "does not ask"), (True, "also compares")])
def test_the_plan_says_what_a_trial_checks(site, has_path, words):
    said = summary(site, {"checks_application": has_path}, trial_seconds=60)
    assert "The canary n2 has a trial of 60 s" in said and words in said
