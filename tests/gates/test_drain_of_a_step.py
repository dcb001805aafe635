# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The drain of a step is not one that the user holds, so the next playbook ends it."""

import pytest
from support.clusters.routed import artifact
from support.plays.gate_checks import OTHER_HEAP, deploy_cart

CHANGE = "Change the member and wait for sync"


def duty_of(hosts, name):
    entries = hosts.cluster.get("n2", "/api/nodes/lifecycle")
    return next(entry["state"] for entry in entries if entry["nodeId"] == name)


@pytest.mark.processes
def test_the_next_playbook_ends_the_drain_of_a_step_that_lost_its_host(hosts):
    deploy_cart(hosts.cluster, instances=2)
    hosts.host_variables["n1"].update(OTHER_HEAP)
    hosts.variables.update(aether_drain="always", aether_lock=False)
    hosts.before(CHANGE, "n1", lambda: setattr(hosts["n1"], "is_reachable", False))
    assert hosts.run("pragmatica.aether.rolling_restart").code != 0
    assert duty_of(hosts, "n1") != "ON_DUTY"

    hosts["n1"].is_reachable = True
    same_count = f"aether_artifact={artifact('cart')} aether_instances=2"
    assert hosts.run("pragmatica.aether.scale_slices", "-e", same_count).code == 0
    assert duty_of(hosts, "n1") == "ON_DUTY"
