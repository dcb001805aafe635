# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of replace_node when one of three members gets a new address."""

import pytest
from simrc4.free_ports import free_ports
from support.plays.gate_checks import deploy_cart

CHANGE = "Change the member and wait for sync"
LEAVE = "Take the member out of the load balancer"
RETURN = "Put the member back into the load balancer"
HOOK = "Run the hook"


@pytest.mark.slow
def test_no_hook_or_load_balancer_comes_between_the_start_and_the_restart(empty_hosts):
    hosts = empty_hosts
    hosts.cluster.defaults["gossip_gives_up"] = 1e6  # tests/faults has the race by the real clock
    hosts.form()
    deploy_cart(hosts.cluster, instances=1)
    hosts["n2"].stop()
    hosts["n2"].path("/etc/systemd/system/aether.service").unlink()
    hosts.cluster.ports["n2"] = cluster_port, management_port = free_ports()
    hosts.host_variables["n2"].update(
        aether_cluster_port=cluster_port, aether_management_port=management_port
    )
    hook = hosts.folder / "hook.yml"
    hook.write_text(f"- {{name: {HOOK}, debug: {{}}}}")
    hosts.variables.update(aether_before_member=str(hook), aether_after_member=str(hook))
    hosts.variables.update(aether_graceful=True, aether_balancer_delay=0)

    options = ["-e", "aether_replace=n2", "-e", "aether_confirm_dead=n2"]
    run = hosts.run("pragmatica.aether.replace_node", *options)

    assert run.code == 0
    done = [(r.host, r.task) for r in run.results if r.task in (CHANGE, LEAVE, RETURN, HOOK)]
    assert done == [
        *(("n3", LEAVE), ("n3", HOOK)),
        *(("n2", HOOK), ("n2", CHANGE)),
        *(("n3", CHANGE), ("n3", HOOK), ("n3", RETURN)),
        *(("n2", HOOK), ("n2", RETURN)),
        *(("n1", LEAVE), ("n1", HOOK), ("n1", CHANGE), ("n1", HOOK), ("n1", RETURN)),
    ]
    assert not any(hosts[name].read("/opt/aether/unfinished-step") for name in hosts.names)
