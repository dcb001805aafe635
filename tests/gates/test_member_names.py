# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A member's name may look like the id of a process, like a domain or like an address."""

from __future__ import annotations

from contextlib import closing

import pytest
from local_hosts import LocalHosts
from support.files.slice_jars import slice_jar
from support.plays.gate_checks import artifact, blueprint, files_on

pytestmark = pytest.mark.processes
NUMBERED = ["app-1", "app-2", "app-3"]
MIXED = ["node-1-2", "db01.example.org", "127.0.0.9"]
OPTIONS = {
    "deploy": ["aether_blueprint=shop.toml"],
    "scale_slices": [f"aether_artifact={artifact('cart')}", "aether_instances=3"],
    "undeploy": ["aether_blueprint=org.example:shop"],
}


@pytest.fixture
def hosts(tmp_path, names):
    slice_jar(tmp_path / "cart.jar", artifact("cart"))
    (tmp_path / "shop.toml").write_text(blueprint("shop", cart=3))
    with closing(LocalHosts(tmp_path, names=names)) as local_hosts:
        local_hosts.variables.update(aether_min_healthy_time=0.1, aether_yes=True)
        yield local_hosts


def assert_succeeds(hosts, playbook):
    options = [f"--extra-vars={option}" for option in OPTIONS.get(playbook, ())]
    assert hosts.run(f"pragmatica.aether.{playbook}", *options).code == 0, playbook


@pytest.mark.parametrize("names", [NUMBERED])
def test_the_lock_accepts_names_that_end_with_a_number(hosts):
    hosts.form()
    assert_succeeds(hosts, "deploy")


@pytest.mark.slow
@pytest.mark.parametrize("names", [MIXED])
def test_the_playbooks_take_any_name(hosts):
    for playbook in (
        *("site", "preflight", "deploy", "scale_slices", "thresholds", "status", "save_state"),
        *("rolling_restart", "undeploy", "full_restart", "verify"),
    ):
        assert_succeeds(hosts, playbook)


@pytest.mark.parametrize("names", [["app", "app-1", "app-2"]])
def test_a_name_that_may_become_the_id_of_another_member_is_refused(hosts):
    before = files_on(hosts)
    run = hosts.run("pragmatica.aether.site")
    assert run.code != 0
    assert "app-1 has a name that a process of app may get" in " ".join(run.output.split())
    assert files_on(hosts) == before
