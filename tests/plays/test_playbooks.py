# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks that change no member, as the manual shows them, in this order on one cluster.

They run on the oldest ansible-core, with a vault, and as a user whose sudo wants a password.
"""

from __future__ import annotations

import shutil

import pytest
from environments import core, oldest_core
from inventories import make_untidy
from lab import CART, ROOT, THREE, Lab
from readme import commands

WATCHER = "m1"
WATCHED = {"aether_monitoring": [WATCHER]}
STATES = {"/var/lib/aether-state", "/var/lib/private/aether-state"}
# Lists and numbers as strings, another spelling, and facts of the host.
VARIABLES = {
    "aether_config": {"app": {"greet": {"text": "Hello"}}},
    "aether_gc": "G1",
    "aether_heap": "{{ (ansible_facts.memtotal_mb > 0) | ternary(128, 0) }}m",
    "aether_java_options": "-Xss512k -Dgreeting=hello",
    "aether_management_port": "{{ 8000 + 80 }}",
    "aether_window_seconds": 1,
}
WITHOUT_PROMETHEUS = {
    "aether_monitoring_prometheus": "files",
    "aether_monitoring_prometheus_service": "",
    "aether_monitoring_promtool": "",
}
SHOWS = {
    "status": "3 of 3 healthy",
    "slices": CART,
    "migrations": "(no application has migrations)",
    "capacity": "CPU",
    "keeper": "failed=0",  # site has installed them
}


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("playbooks")
    with Lab("playbooks", THREE, folder) as made:
        made.program = [str(core(oldest_core()).path / "bin" / "ansible-playbook")]
        make_untidy(made)
        made.variables.update(VARIABLES, aether_state_dir=str(folder / "states"))
        yield made


def play(lab, name, **options):
    return lab.play(name, *commands()[name], **options)


def test_preflight_and_a_dry_run_leave_nothing_on_new_hosts(lab):
    assert "Ready" in play(lab, "preflight").text
    lab.play("site", "--check")
    assert lab.traces(THREE) == set()


def test_site(lab):
    play(lab, "site")
    assert lab.is_cluster()
    command = lab.shell("n3", "ps -ww -o args= -C java").split()
    assert {"-Xmx128m", "-XX:+UseG1GC", "-Xss512k", "-Dgreeting=hello"} <= set(command)
    assert 'text = "Hello"' in lab.shell("n3", "cat /etc/aether/aether.toml")


def test_deploy(lab):
    lab.deploy_shop()
    assert lab.serves()


@pytest.mark.parametrize("name", SHOWS)
def test_a_playbook_that_changes_nothing(lab, name):
    result = play(lab, name)
    assert SHOWS[name].lower() in result.text.lower(), result.tail()
    assert "Needs attention" not in result.text, result.tail()
    assert result.changes == []


def test_thresholds(lab):
    play(lab, "thresholds")
    assert "heap.usage" in str(lab.request("n3", "/api/v1/thresholds"))


def test_a_saved_state_brings_back_what_undeploy_has_removed(lab):
    play(lab, "save_state")
    (state,) = (lab.folder / "states").iterdir()
    (jar,) = state.glob("artifacts/*cart*.jar")
    assert jar.read_bytes() == (lab.folder / "cart-1.0.0.jar").read_bytes()
    play(lab, "undeploy")
    assert CART not in str(lab.request("n2", "/api/v1/slices"))
    play(lab, "restore_state", given={"aether_state_path": str(state)})
    assert lab.serves()


def test_the_examples_of_the_manual(lab):
    for name in ("deploy.yml", "report.yml"):
        shutil.copy(ROOT / "docs/site/examples" / name, lab.folder)
    lab.request("n1", "/api/v1/blueprints/org.example:shop:1.0.0", method="DELETE")
    lab.wait(lambda: CART not in str(lab.request("n2", "/api/v1/slices")), "the shop to go")
    lab.play("deploy.yml")
    assert lab.serves()
    lab.play("report.yml")
    report = (lab.folder / "report.txt").read_text(encoding="utf-8")
    assert report.startswith("Every member is healthy.") and "cart" in report


def test_monitoring(lab):
    lab.pool.up([WATCHER])
    lab.shell(WATCHER, "mkdir /etc/prometheus")
    play(lab, "monitoring", groups=WATCHED, given=WITHOUT_PROMETHEUS)
    metrics = "curl -sf http://127.0.0.1:9185/metrics | grep '^aether_cluster_complete.* 1'"
    lab.wait(lambda: lab.succeeds(WATCHER, metrics), "the exporter to see a complete cluster", 60)
    assert lab.shell(WATCHER, "stat -c '%a %U' /etc/aether-monitoring/secrets.env") == "600 root"


def test_uninstall_leaves_only_the_saved_states(lab):
    lab.wait_until_saved("org.example:shop")
    play(lab, "uninstall", groups=WATCHED)
    assert lab.traces(THREE) == STATES
    assert lab.traces([WATCHER]) == set()
