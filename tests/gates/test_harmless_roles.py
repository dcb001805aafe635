# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Roles that stop no member follow the keywords of the play."""

from __future__ import annotations

import pytest
from local_hosts import play

pytestmark = pytest.mark.slow
OWN_TASK = [{"name": "Own task", "debug": {}}]
VERDICT = "Check whether the hosts are ready"


@pytest.mark.parametrize("ignores_errors", [True, False])
def test_an_unreachable_host_is_ignored_as_the_play_says(hosts, ignores_errors):
    hosts["n2"].is_reachable = False
    keywords = {"ignore_unreachable": True, "ignore_errors": ignores_errors, "tasks": OWN_TASK}
    run = hosts.run([play("aether_install", "aether_tls", hosts="n2,n3", **keywords)])
    assert run.code == 0
    assert [result.host for result in run.of_task("Own task")] == ["n2", "n3"]


def test_a_refused_jar_is_never_ignored(hosts):
    hosts.variables["aether_jar_sha256"] = "0" * 64
    run = hosts.run([play("aether_install", ignore_errors=True, tasks=OWN_TASK)])
    assert "[jar]" in run.failures[0].message
    assert not run.of_task("Own task")


@pytest.mark.parametrize("strategy", ["free", "host_pinned"])
def test_one_host_does_the_preflight_of_a_free_play(hosts, strategy):
    run = hosts.run([play("aether_preflight", strategy=strategy, serial=None)])
    assert run.code == 0
    assert [result.host for result in run.of_task(VERDICT)] == ["n1"]


def test_the_preflight_of_a_free_play_finds_the_fault_of_a_later_host(hosts):
    hosts.host_variables["n3"]["aether_disk_mb"] = 10**9
    hosts.host_variables["n3"]["aether_profile"] = "development"
    role = {"role": "pragmatica.aether.aether_preflight", "when": "inventory_hostname != 'n1'"}
    run = hosts.run([play(roles=[role], strategy="free", serial=None)])
    assert run.code != 0
    assert "ERROR n3" in run.failures[0].message
