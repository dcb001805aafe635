# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A controller that lacks the inventory's JAR changes members, unless the change needs that JAR."""

from __future__ import annotations

import hashlib
from pathlib import Path

import pytest
from local_hosts import play
from simrc4.free_ports import free_ports

WARNING = "continues without the inventory's JAR"


def lose_jar(hosts):
    jar = Path(hosts.variables["aether_jar"])
    content = jar.read_bytes()
    jar.unlink()
    return content


def words_of(run):
    return " ".join(run.output.split())


@pytest.mark.processes
def test_a_restart_does_not_need_it(hosts):
    lose_jar(hosts)
    run = hosts.run("pragmatica.aether.rolling_restart", "--limit", "n2")
    assert run.code == 0
    assert run.started == ["n2"]
    assert words_of(run).count(WARNING) == 1


@pytest.mark.slow
def test_a_removal_does_not_need_it(five_hosts):
    five_hosts.form()
    lose_jar(five_hosts)
    run = five_hosts.run("pragmatica.aether.remove_node", "-e", "aether_remove=n5,n4", "--check")
    assert run.code == 0
    assert " would be removed" in run.output


@pytest.mark.slow
def test_new_nodes_get_the_build_of_the_members(five_hosts):
    five_hosts.form(["n1", "n2", "n3"])
    content = lose_jar(five_hosts)
    run = five_hosts.run("pragmatica.aether.add_node")
    assert run.code == 0
    for name in ("n4", "n5"):
        installed = five_hosts[name].path("/opt/aether/current/aether-node.jar")
        assert installed.read_bytes() == content


@pytest.mark.slow
def test_a_restart_does_not_need_the_download(hosts):
    hosts.variables.update(
        aether_jar_sha256=hashlib.sha256(lose_jar(hosts)).hexdigest(),
        aether_jar="",
        aether_jar_url=f"http://127.0.0.1:{free_ports()[1]}/aether-node.jar",
    )
    run = hosts.run("pragmatica.aether.rolling_restart", "--limit", "n2")
    assert run.code == 0
    assert run.started == ["n2"]
    assert f"{WARNING}, because the members keep their build. The JAR cannot be" in words_of(run)


@pytest.mark.processes
def test_a_full_restart_is_refused_once_with_a_way_out(hosts):
    lose_jar(hosts)
    (refusal,) = hosts.run("pragmatica.aether.full_restart").failures
    assert refusal.message.startswith("No changes were made. The JAR")
    assert refusal.message.endswith("add -e aether_jar= instead. [jar]")


@pytest.mark.slow
def test_the_way_out_of_a_full_restart_works(hosts):
    lose_jar(hosts)
    run = hosts.run("pragmatica.aether.full_restart", "-e", "aether_jar=", "--check")
    assert run.code == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    "playbook",
    ["pragmatica.aether.upgrade", "pragmatica.aether.site", [play("aether_install")]],
    ids=["upgrade", "site", "role"],
)
def test_what_installs_the_jar_is_refused_once(empty_hosts, playbook):
    lose_jar(empty_hosts)
    run = empty_hosts.run(playbook)
    (refusal,) = run.failures
    assert refusal.message.startswith("No changes were made. The JAR")
    assert refusal.message.endswith("[jar]")
    assert not run.locked
