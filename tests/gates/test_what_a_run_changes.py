# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run says what it changes, and applies a drop-in of the user."""

from __future__ import annotations

import pytest
from local_hosts import play

pytestmark = pytest.mark.slow
DROP_IN = "/etc/systemd/system/aether.service.d/own.conf"


def plan_of(run):
    return run.of_task("Show or refuse the plan")[-1].message


def test_status_and_the_plan_name_the_settings_of_another_play(empty_hosts):
    hosts = empty_hosts
    hosts.form(aether_extra_env={"SHOP_TOKEN": "first-token-1"}, aether_java_options=["-Dmode=a"])
    status = hosts.run("pragmatica.aether.status")
    restart = hosts.run("pragmatica.aether.rolling_restart")
    assert restart.code == 0
    for text in (status.output, plan_of(restart)):
        assert "SHOP_TOKEN" in text
        assert "-Dmode=a" in text
        assert "variables of another play" in text
    assert "first-token-1" not in status.output + restart.output


def test_the_plan_names_what_a_stopped_member_loses(empty_hosts):
    empty_hosts.form(aether_extra_env={"SHOP_TOKEN": "first-token-1"})
    empty_hosts["n3"].stop()
    run = empty_hosts.run("pragmatica.aether.site", "--check")
    assert "n3: the start removes SHOP_TOKEN." in plan_of(run)


def test_a_new_or_removed_drop_in_restarts_its_node_once(hosts):
    hosts["n2"].path(DROP_IN).parent.mkdir()
    write = {
        "copy": {"dest": DROP_IN, "content": "[Service]\nLimitNOFILE=4321\n"},
        "when": "inventory_hostname == 'n2'",
    }
    playbook = [play("aether_roll", pre_tasks=[write])]
    first = hosts.run(playbook)
    assert (first.code, set(first.started)) == (0, {"n2"})
    assert "A restart applies LimitNOFILE" in plan_of(first)
    second = hosts.run(playbook)
    assert (second.code, second.started) == (0, [])
    hosts["n2"].path(DROP_IN).unlink()
    third = hosts.run([play("aether_roll")])
    assert (third.code, set(third.started)) == (0, {"n2"})
    assert f"{DROP_IN} was removed" in plan_of(third)


def test_a_dry_run_on_empty_hosts_is_short_and_raises_no_alarm(empty_hosts):
    empty_hosts.variables["aether_keeper"] = True
    roles = play("aether_install", "aether_tls", "aether_roll")
    run = empty_hosts.run([roles], "--check", "--diff")
    assert run.code == 0
    assert run.output.count("after: /etc/systemd/system/aether.service") == 3
    assert run.output.count("New or changed files in /opt/aether-keeper") == 3
    assert "after: /opt/" not in run.output
    assert "n1 would be started" in run.output
    assert "NO MAJORITY" not in run.output
    assert "Needs attention" not in run.output
