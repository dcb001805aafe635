# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's plays that change members, in this order on one cluster.

A witness that shares no code with the collection watches its majority.
"""

from __future__ import annotations

import blog
import hosts as sandbox
import pytest
from inventories import make_untidy
from lab import Lab

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
REPLACED, IDS = ["n1", "n2", "n6"], {"n6": "n3"}
# Lists and numbers as texts, another spelling, and facts of the host.
VARIABLES = {
    "aether_config": {"app": {"greet": {"text": "Hello", "password": "geheim"}}, **blog.CONFIG},
    "aether_gc": "G1",
    "aether_heap": "{{ (ansible_facts.memtotal_mb > 0) | ternary(128, 0) }}m",
    "aether_java_options": "-Xss512k -Dgreeting=hello",
    "aether_management_port": "{{ 8000 + 80 }}",
    "aether_trial_seconds": 1,
    "aether_yes": True,  # nobody is there to confirm
}


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("members")
    with Lab("t-members", [*FIVE, "n6"], folder, **blog.SWITCHES) as made:
        make_untidy(made)
        made.variables = VARIABLES
        yield made


@pytest.fixture
def watched(lab):
    """The majority is kept while the test runs."""
    with lab.witness(baseline=THREE) as witness:
        yield
    lab.judge(witness)


def whole(lab, hosts, ids=None):
    """Every member runs with the same peer list, and has the cluster's state."""
    members = sorted((ids or {}).get(host, host) for host in hosts)
    found = {host: lab.get(host, "/api/cluster/topology")["coreNodes"] for host in hosts}
    assert {host: sorted(peers) for host, peers in found.items()} == dict.fromkeys(hosts, members)
    assert all(lab.has_state(host) for host in hosts)
    assert lab.active(hosts[-1]) == 5 + blog.INSTANCES


def has_the_variables(lab, host):
    unit = lab.pool.exec(host, "cat", "/etc/systemd/system/aether.service").stdout
    repository = "-Dmaven.repo.local=/var/lib/aether/repository"
    java = "java -Xmx128m -XX:+UseG1GC -XX:+ExitOnOutOfMemoryError"
    words = [java, repository, "-Xss512k -Dgreeting=hello -jar"]
    assert " ".join(words) in unit
    assert 'text = "Hello"' in lab.pool.exec(host, "cat", "/etc/aether/aether.toml").stdout
    assert "GREET_PASSWORD" in lab.pool.exec(host, "cat", "/etc/aether/aether.env").stdout


def test_preflight(play):
    assert "Ready" in play.looks(THREE)


def test_site(lab, play):
    play.works(THREE)
    lab.fill(THREE)
    blog.start(lab, THREE, "/cart", "/checkout")
    whole(lab, THREE)
    has_the_variables(lab, "n3")


def test_status(play):
    assert "3 of 3 healthy" in play.looks(THREE)


@pytest.mark.in_molecule
@pytest.mark.usefixtures("watched")
def test_add_node(lab, play):
    assert "Changed: added n4, n5; restarted n1, n2, n3." in play.works(FIVE)
    whole(lab, FIVE)
    has_the_variables(lab, "n4")


@pytest.mark.in_molecule
@pytest.mark.usefixtures("watched")
def test_remove_node(lab, play):
    play.works(FIVE)
    whole(lab, THREE)
    assert not any(lab.runs(host) or lab.enabled(host) for host in ("n4", "n5"))


@pytest.mark.usefixtures("watched")
def test_rolling_restart(lab, play):
    before = {host: lab.started(host) for host in THREE}
    play.works(THREE)
    whole(lab, THREE)
    assert all(lab.started(host) != before[host] for host in THREE)


@pytest.mark.usefixtures("watched")
def test_upgrade(lab, play):
    before = lab.release("n1")
    lab.jar = sandbox.jar("other")
    play.works(THREE)
    whole(lab, THREE)
    assert before not in [lab.release(host) for host in THREE]


def test_replace_node(lab, play):
    lab.pool.kill("n3")
    play.works(REPLACED, ids=IDS)
    whole(lab, REPLACED, IDS)
