# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With aether_graceful unset, members are drained, and that does not get in the way."""

from contextlib import closing

import pytest
from local_hosts import LocalHosts, play
from simrc4.free_ports import free_ports
from support.plays.gate_checks import deploy_cart

RESTART = "pragmatica.aether.rolling_restart"
LEAVE = "Take the member out of the load balancer"


@pytest.fixture
def hosts(tmp_path):
    with closing(LocalHosts(tmp_path, size=5)) as five:
        del five.variables["aether_graceful"]
        yield five


def form_three(hosts):
    spare = {name: hosts.host_variables.pop(name) for name in ("n4", "n5")}
    hosts.form(["n1", "n2", "n3"])
    return spare


@pytest.mark.processes
def test_a_member_is_drained_unless_no_slice_runs(hosts):
    form_three(hosts)
    run = hosts.run(RESTART, "--limit", "n2")
    assert run.code == 0 and run.started and not run.of_task(LEAVE)
    deploy_cart(hosts.cluster, instances=2)
    member = next(n for n in ("n3", "n2") if hosts.cluster.get(n, "/api/node/slices").get("slices"))
    run = hosts.run(RESTART, "--limit", member)
    assert run.code == 0 and run.of_task(LEAVE) and "WARNING" not in run.output
    assert not hosts[member].was_stopped_with_instances


@pytest.mark.slow
def test_the_three_roles_drain(hosts):
    form_three(hosts)
    deploy_cart(hosts.cluster, instances=2)
    hosts.variables["aether_heap"] = "600m"
    run = hosts.run([play("aether_install", "aether_tls", "aether_roll")])
    assert run.code == 0 and len(run.of_task(LEAVE)) == 3
    assert not any(hosts[name].was_stopped_with_instances for name in run.started)


@pytest.mark.slow
def test_dead_members_are_removed(hosts):
    hosts.form()
    deploy_cart(hosts.cluster, instances=2)
    hosts["n5"].stop()
    hosts["n5"].is_reachable = False
    removal = "aether_remove=n5,n4 aether_remove_dead=true aether_yes=true"
    run = hosts.run("pragmatica.aether.remove_node", "-e", removal)
    assert run.code == 0 and "WARNING" not in run.output
    assert not any(hosts[name].was_stopped_with_instances for name in run.started)


@pytest.mark.slow
def test_a_new_address_beside_a_growth_is_planned_without_drains(hosts):
    spare = form_three(hosts)
    deploy_cart(hosts.cluster, instances=2)
    hosts["n2"].stop()
    hosts["n2"].path("/etc/systemd/system/aether.service").unlink()
    hosts.cluster.ports["n2"] = cluster_port, management_port = free_ports()
    hosts.host_variables["n2"].update(
        aether_cluster_port=cluster_port, aether_management_port=management_port
    )
    hosts.host_variables.update(spare)
    replacement = "aether_replace=n2 aether_confirm_dead=n2"
    run = hosts.run("pragmatica.aether.replace_node", "-e", replacement, "--check")
    assert run.code == 0 and "The members stop without a drain" in run.output


@pytest.mark.slow
@pytest.mark.parametrize("playbook", ["site", "verify"])
def test_a_dry_run_fails_like_the_real_one_beside_a_dead_host(hosts, playbook):
    form_three(hosts)
    hosts["n3"].is_reachable = False
    for options in (["--check"], []):
        hosts.lose("n3")
        run = hosts.run(f"pragmatica.aether.{playbook}", *options)
        assert run.code != 0 and "n3" in run.failures[0].message
