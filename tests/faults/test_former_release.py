# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Today's plays on a cluster that an earlier release has formed, with the same inventory.

The release comes from the history of this clone.
"""

from __future__ import annotations

import json
import re
from functools import partial

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.program_files import (
    EXPORTER,
    KEEPER,
    program_files,
)
from lab import ROOT, Lab
from lab_rc4 import Rc4Lab
from support.plays.former_release import former_release

THREE = ["n1", "n2", "n3"]
OPTION = "-XX:OnOutOfMemoryError=curl -X POST http://alerts.example/oom"
SAVED = "org.example:shop"
FORMER_UNIT = (
    "n1, n2, n3: the process runs with nothing, where the inventory has -XX:+ExitOnOutOfMemoryError"
)
NO_FILTER = (
    "n1, n2, n3: the packet filter is missing or was changed, so strangers may reach the management"
    " port and the cluster ports"
)
NO_ADAPTER = "n1, n2, n3: the node runs without the admission adapter, as release 0"
UNHELD = "Aether's autoscaler may lower the count of cart"  # only on the April builds


def proxies(name):
    return {variable: "http://%s:3128" % name for variable in ("HTTP_PROXY", "HTTPS_PROXY")}


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("former")
    with Lab("t-former", THREE, folder, time_factor=0.2, formation="ok") as made:
        made.variables = {
            "aether_extra_env": proxies("old"),
            "aether_java_options": [OPTION],
            "aether_keeper": True,
        }
        made.more = former_release(tmp_path_factory.mktemp("collections"))
        made.form(THREE)
        made.more = {}
        yield made


def process(lab, host, what):
    """The command line or the environment of the host's node."""
    script = "tr '\\0' '\\n' < /proc/$(pgrep -u aether -o java)/" + what
    return lab.pool.exec(host, "sh", "-c", script).stdout.splitlines()


def findings(shown):
    """The first sentence of each item below "Needs attention"."""
    return re.findall(r'"- ([^."]+)', shown.partition("Needs attention")[2])


def test_site_restarts_no_member(lab):
    before = {host: lab.started(host) for host in THREE}
    assert "3 of 3 healthy" in lab.play("site", THREE).text
    assert {host: lab.started(host) for host in THREE} == before


def test_new_values_replace_those_of_the_former_release(lab):
    lab.variables = dict(lab.variables, aether_extra_env=proxies("new"))
    lab.play("rolling_restart", THREE)
    for host in THREE:
        assert {"%s=%s" % pair for pair in proxies("new").items()} <= set(
            process(lab, host, "environ")
        )
        assert OPTION in process(lab, host, "cmdline")
    assert all(lab.has_state(host) for host in THREE)


def test_a_cluster_of_0_5_0_grows_and_keeps_its_application(tmp_path):
    four = [*THREE, "n4"]
    with Rc4Lab("t-previous", four, tmp_path, 0.2) as lab:
        lab.jar, lab.variables["aether_cluster_secret"] = lab.april, ""
        for host in four:
            lab.switch(host, artifacts="files")  # so slices need the JARs on the disks
        lab.more = former_release(tmp_path / "collections", "f20a7b23")
        lab.play("site", THREE)
        lab.release_shop(THREE)
        lab.wait(lambda: lab.has_saved(SAVED, *THREE), "the keepers to save the state")

        lab.more, before = {}, [lab.started(host) for host in THREE]
        shown = lab.play("status", THREE).text
        assert "3 of 3 healthy" in shown, shown
        assert findings(shown) == [NO_FILTER, UNHELD, FORMER_UNIT], shown
        lab.play("site", THREE)
        assert [lab.started(host) for host in THREE] == before
        with lab.witness() as witness:
            lab.play("add_node", four, aether_allow_even=True)
        lab.judge(witness)
        assert lab.lists() == dict.fromkeys(four, four) and lab.serves(four)
        lab.wait(partial(lab.has_saved, SAVED, "n4"), "the new keeper to save the state")


def test_a_cluster_of_0_6_0_is_operated_without_a_restart(tmp_path):
    with Rc4Lab("t-0-6-0", THREE, tmp_path, 0.2) as lab:
        lab.jar = lab.april
        lab.variables["aether_cluster_secret"] = ""
        state = {"aether_state_path": str(tmp_path / "saved")}
        lab.more = former_release(tmp_path / "collections", "b70381b4")
        lab.more["ANSIBLE_PYTHON_INTERPRETER"] = "/usr/bin/python3"  # that release needs it
        lab.play("site", THREE)
        lab.release_shop(THREE)
        lab.play("save_state", THREE, given=state)
        lab.wait(lambda: lab.has_saved(SAVED, *THREE), "the keepers to save the state")
        before = [lab.started(host) for host in THREE]

        lab.more = {}
        for play in ("status", "site"):
            shown = lab.play(play, THREE).text
            assert "3 of 3 healthy" in shown and "Saved state" in shown, shown
            if play == "status":
                assert findings(shown) == [NO_FILTER, UNHELD, FORMER_UNIT], shown
            else:
                assert "Needs attention" not in shown, shown
        assert "updated the keepers of n1, n2, n3" in shown
        lab.request("DELETE", "n1", "/api/blueprint/org.example:shop:1.0.0")
        lab.wait(lambda: lab.active("n1") == 0, "the application to stop")
        lab.play("restore_state", THREE, given=state)
        assert lab.serves(THREE)
        assert [lab.started(host) for host in THREE] == before


@pytest.mark.parametrize("generation", ["april", "rc4"])
@pytest.mark.parametrize(
    "commit",
    ["986567a9", "e93678c7", "63bdbb3a", "f5b48af8"],
    ids=["0.8.0", "0.9.0", "0.10.0", "0.13.0"],
)
def test_a_recent_cluster_shows_no_drift_and_its_state_is_restored(tmp_path, commit, generation):
    with Rc4Lab("t-recent", THREE, tmp_path, 0.2) as lab:
        if generation == "april":
            lab.jar = lab.april
            lab.variables["aether_cluster_secret"] = ""
        lab.variables["aether_extra_env"] = {"SHOP_MODE": "live"}
        lab.variables["aether_java_options"] = ["-Dmotto=100 % of $HOME", "-Dshop.password=4711"]
        state = {"aether_state_path": str(tmp_path / "saved")}
        lab.more = former_release(tmp_path / "collections", commit)
        lab.play("site", THREE)
        lab.release_shop(THREE)
        lab.play("save_state", THREE, given=state)
        lab.wait(lambda: lab.has_saved(SAVED, *THREE), "the keepers to save the state")
        before = [lab.started(host) for host in THREE]

        lab.more = {}
        left_to_site = [NO_FILTER, UNHELD] if generation == "april" else [NO_FILTER]
        left_to_restart = [] if generation == "april" else [NO_ADAPTER]
        for play in ("status", "site"):
            shown = lab.play(play, THREE).text
            assert "3 of 3 healthy" in shown and "Saved state" in shown, shown
            assert not re.search(r"not_applied|not compared", shown), shown
            expected = left_to_restart + (left_to_site if play == "status" else [])
            assert sorted(findings(shown)) == sorted(expected), shown
        lab.play("undeploy", THREE, given={"aether_blueprint": "org.example:shop:1.0.0"})
        lab.play("restore_state", THREE, given=state)
        assert lab.serves(THREE)
        assert [lab.started(host) for host in THREE] == before

        if generation == "rc4":  # no_adapter stands for all that the conversion changes
            lab.play("full_restart", THREE)
        lab.pool.exec("n2", "chmod", "0644", "/etc/aether/aether.env")
        assert findings(lab.play("status", THREE, aether_stop_timeout=50).text) == [
            "n1, n2, n3: the unit differs from the inventory in TimeoutStopSec",
            "n2: /etc/aether/aether",
        ]


def test_one_full_restart_converts_a_cluster_of_rc4_that_0_15_0_has_installed(tmp_path):
    five = [*THREE, "n4", "n5"]
    with Rc4Lab("t-0-15-0", five, tmp_path) as lab, lab.watched() as witness:
        lab.more = former_release(tmp_path / "previous", "22aefdef")
        lab.play("site", THREE)
        lab.release_shop(THREE)
        before = [lab.started(host) for host in THREE]

        lab.more = {}
        assert sorted(findings(lab.play("status", THREE).text)) == [NO_ADAPTER, NO_FILTER]
        lab.play("site", THREE)
        status = lab.play("status", THREE)
        assert "3 of 3 healthy" in status.text and findings(status.text) == [NO_ADAPTER]
        assert status.commands == [["full_restart"]]
        drain = lab.play_of([{"pragmatica.aether.aether_drain": {"name": "n2"}}], "n2")
        changes = {"add_node": five, "rolling_restart": THREE, "rolling_reboot": THREE}
        for play, hosts in {**changes, drain: THREE}.items():
            refused = lab.play(play, hosts, ok=False)
            assert "[no_adapter]" in refused.text and "full_restart" in refused.text, refused.tail()
        assert [lab.started(host) for host in THREE] == before
        assert lab.is_cluster(THREE) and not any(map(lab.enabled, THREE))

        with witness.excusing("full_restart"):
            lab.play("full_restart", THREE)
        assert lab.is_cluster(THREE) and lab.serves(THREE)
        assert "Needs attention" not in lab.play("status", THREE).text
        lab.crash("n3")
        lab.wait_for_successor("n3", "n3-2", THREE)


def test_certificates_that_0_8_0_has_issued_are_no_drift(tmp_path):
    with Lab("t-0-8-tls", THREE, tmp_path, 0.2, "runbook", own_ca=True, formation="ok") as lab:
        lab.more = former_release(tmp_path / "collections", "986567a9")
        lab.more["ANSIBLE_COLLECTIONS_PATH"] += f":{ROOT}/.dev/collections"  # community.crypto
        lab.play("site", THREE)
        lab.more = {}
        shown = lab.play("status", THREE).text
        assert "3 of 3 healthy" in shown and "not compared" not in shown, shown
        assert findings(shown) == [NO_FILTER]


def test_keepers_of_0_14_0_work_beside_new_ones(tmp_path):
    with Rc4Lab("t-keepers-14", THREE, tmp_path, 0.2) as lab:
        lab.jar = lab.april
        lab.variables.update(aether_cluster_secret="", aether_slice_instances="80%")
        state = {"aether_state_path": str(tmp_path / "saved")}
        lab.more = former_release(tmp_path / "collections", "ebaede5f")
        lab.play("site", THREE)
        lab.release_shop(THREE)
        lab.play("save_state", THREE, given=state)

        lab.more = {}
        for updated, warning in (("n1", 0.31), ("n2", 0.32)):
            lab.play("keeper", THREE, "--limit", updated)
            threshold = {"metric": "cpu.usage", "warning": warning, "critical": 0.9}
            lab.request("POST", "n1", "/api/thresholds", json.dumps(threshold))
            lab.wait(partial(lab.has_saved, str(warning), *THREE), "all keepers to save")
        for host in THREE:
            lab.pool.kill(host)
        for host in THREE:
            lab.pool.boot(host, wait=False)
        lab.wait(lambda: lab.serves(THREE), "the state to come back", 150)
        assert lab.get("n3", "/api/thresholds")["cpu.usage"]["warning"] == 0.32

        before = [lab.started(host) for host in THREE]
        lab.play("site", THREE)
        assert [lab.started(host) for host in THREE] == before
        assert "Needs attention" not in lab.play("status", THREE).text
        lab.play("undeploy", THREE, given={"aether_blueprint": "org.example:shop:1.0.0"})
        lab.play("restore_state", THREE, given={**state, "aether_state_overwrite": True})
        assert lab.serves(THREE)


def programs_on(lab, host):
    """The paths of all Python files of the keeper and the exporter on a host."""
    search = "find /opt/aether-* -name '*.py' -not -path '*/venv/*' -not -path '*/tomli/*'"
    return set(lab.pool.exec(host, "sh", "-c", search).stdout.split())


def test_the_programs_of_0_14_0_are_replaced(tmp_path):
    with Rc4Lab("t-0-14-0", THREE, tmp_path, 0.2) as lab:
        lab.jar = lab.april
        lab.variables["aether_cluster_secret"] = ""
        previous = former_release(tmp_path / "collections", "ebaede5f")

        def update_and_save(environment, warning):
            lab.more = environment
            lab.play("site", THREE)
            lab.play("monitoring", THREE, monitoring=["n1"])
            threshold = {"metric": "cpu.usage", "warning": warning, "critical": 0.9}
            lab.request("POST", "n1", "/api/thresholds", json.dumps(threshold))
            lab.wait(partial(lab.has_saved, str(warning), *THREE), "all keepers to save")
            lab.pool.exec("n1", "systemctl", "is-active", "aether-monitoring")

        update_and_save(previous, 0.31)
        before = [lab.started(host) for host in THREE]
        update_and_save({}, 0.32)
        keeper = {f"/opt/aether-keeper/{name}" for name in program_files(KEEPER)}
        exporter = {f"/opt/aether-monitoring/{name}" for name in program_files(EXPORTER)}
        assert [programs_on(lab, host) for host in THREE] == [keeper | exporter, keeper, keeper]
        assert [lab.started(host) for host in THREE] == before
