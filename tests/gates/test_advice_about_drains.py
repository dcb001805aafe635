# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The advice about drains, as a user reads it in the output of Ansible and then types it."""

import re
import shlex
from contextlib import closing

import pytest
from local_hosts import LocalHosts
from support.clusters.routed import artifact, blueprint

pytestmark = pytest.mark.slow


def numbers(hosts):
    slices = hosts.cluster.get("n1", "/api/slices").get("slices", [])
    return {each["artifact"].split(":")[1]: each["targetInstances"] for each in slices}


def hosts_of(hosts, name):
    slices = hosts.cluster.get("n1", "/api/slices").get("slices", [])
    entries = [
        i for each in slices if each["artifact"] == artifact(name) for i in each["instances"]
    ]
    return {entry["nodeId"] for entry in entries if entry["state"] == "ACTIVE"}


def deploy(hosts, **counts):
    for name, count in counts.items():
        hosts.cluster.post("n1", "/api/blueprint", blueprint(f"{name}-app", **{name: count}))
        hosts.cluster.wait(lambda n=name: len(hosts_of(hosts, n)) == counts[n], name)


def drain(member, **options):
    task = {"pragmatica.aether.aether_drain": {"name": member, "make_room": True, **options}}
    return [{"hosts": member, "gather_facts": False, "tasks": [task]}]


@pytest.fixture
def three(tmp_path):
    with closing(LocalHosts(tmp_path)) as hosts:
        hosts.cluster.defaults.update(routed="org.example")
        hosts.form()
        yield hosts


def test_a_drain_beside_a_singleton_is_refused_and_its_advice_drains(three):
    deploy(three, cart=3, posts=3, ledger=1)
    member = max({"n1", "n2", "n3"} - hosts_of(three, "ledger"))
    [failure] = three.run(drain(member)).failures
    assert "rolling_restart" not in failure.message
    assert numbers(three) == {"cart": 3, "posts": 3, "ledger": 1}
    allowed = re.findall(r"allow: \[(\w+)\]", failure.message)
    assert three.run(drain(member, allow=allowed)).code == 0
    assert member not in hosts_of(three, "cart")


def test_status_prints_the_task_that_ends_a_drain(three):
    deploy(three, cart=3)
    assert three.run(drain("n2")).code == 0
    status = three.run("pragmatica.aether.status").output
    assert f"The drain of n2 has lowered {artifact('cart')} from 3 to 2" in status
    assert "rolling_restart" not in status
    program, host, *options = shlex.split(re.search(r"ansible n2 .*'", status)[0])
    run = three.run(host, *options, program=program)
    assert run.code == 0
    assert not run.started
    assert numbers(three) == {"cart": 3}
    assert "Needs attention" not in three.run("pragmatica.aether.status").output


def test_a_required_drain_advises_a_restart_that_does_not_fail_in_the_same_way(three):
    deploy(three, cart=3, posts=3)
    for node in three.cluster.nodes.values():
        node.routes.forget("n1")
        node.routes.forget("n2")
    three.variables.update(aether_drain="always", aether_yes=True)
    restart = ["pragmatica.aether.rolling_restart"]
    assert "Set aether_make_room=true" in three.run(*restart).failures[0].message
    three.variables.update(aether_make_room=True)
    message = three.run(*restart).failures[0].message
    assert (
        three.run(*restart, *re.search(r"rolling_restart (-e \S+),", message)[1].split()).code == 0
    )
    assert three.run(*restart).code == 0
