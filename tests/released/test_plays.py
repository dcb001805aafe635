# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays that README and the manual of 0.15.0 show run unchanged."""

from __future__ import annotations

from contextlib import closing
from pathlib import Path

import pytest
from local_hosts import LocalHosts
from support.plays.gate_checks import deploy

pytestmark = pytest.mark.processes
HERE = Path(__file__).resolve().parent


@pytest.fixture
def hosts(tmp_path):
    with closing(LocalHosts(tmp_path)) as local_hosts:
        local_hosts.variables["aether_slice_instances"] = "80%"  # as in README's inventory
        yield local_hosts


def test_the_three_roles_form_a_cluster(hosts):
    run = hosts.run(str(HERE / "readme_roles.yml"))
    assert (run.code, run.started, run.locked) == (0, hosts.names, [])
    assert [node.runtime for node in hosts.cluster.running.values()] == ["ACTIVE"] * 3


def test_the_modules_drain_a_member_and_put_it_back(hosts):
    """Without the variable slice: Aether refuses the two instances of that optional task."""
    hosts.form()
    deploy(hosts, cart=3)
    run = hosts.run(str(HERE / "readme_modules.yml"))
    assert (run.code, run.started) == (0, ["n2"])
    assert hosts.cluster.running["n2"].runtime == "ACTIVE"
    assert hosts.cluster.witness.complaints() == []


def test_a_handler_restarts_the_members_in_turn(hosts):
    hosts.form()
    run = hosts.run(str(HERE / "manual_plays.yml"))
    assert (run.code, sorted(run.started)) == (0, hosts.names)
    assert hosts.cluster.witness.complaints() == []
