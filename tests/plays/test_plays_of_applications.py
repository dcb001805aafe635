# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's plays for applications, their state and monitoring, in this order on one cluster."""

from __future__ import annotations

import re
from pathlib import Path

import blog
import pytest
from client import Requests
from inventories import make_untidy
from lab import Lab
from messages import publish_through_each
from readme import CART, commands
from support.files.slice_jars import slice_jar

MEMBERS = ["app-01", "app-02", "app-03"]
WATCHER = "m1"
SHOP = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\ninstances = 2\n' % CART
VARIABLES = {
    "aether_config": blog.CONFIG,
    "aether_keeper": True,
    "aether_min_healthy_time": 1,
    "aether_window_seconds": 1,
    "aether_yes": True,  # nobody is there to confirm
}


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("applications")
    with Lab("t-applications", MEMBERS, folder, **blog.SWITCHES) as made:
        make_untidy(made)
        own = {"aether_bundle_dir": str(folder), "aether_state_dir": str(folder / "states")}
        made.variables = {**VARIABLES, **own, "aether_blueprint_files": [str(folder / "blog.toml")]}
        (folder / "blog.toml").write_text(blog.BLUEPRINT)
        (folder / "shop.toml").write_text(SHOP)
        slice_jar(folder / "cart-1.0.0.jar", CART, routes=[("GET", "/notes/count", "public")])
        made.play("site", MEMBERS)
        blog.start(made, MEMBERS)
        made.members = MEMBERS
        yield made


def carts(lab, host):
    """Count the active instances of the shop's slice."""
    slices = [s for s in lab.get(host, "/api/slices")["slices"] if s["artifact"] == CART]
    return sum(i["state"] == "ACTIVE" for entry in slices for i in entry["instances"])


def test_deploy(lab, play):
    lab.routes.append("/notes/count")
    play.works(MEMBERS)
    assert carts(lab, "app-03") == 2


def test_scale_slices(lab, play):
    play.works(MEMBERS)
    assert carts(lab, "app-01") == 3


def test_rolling_reboot(lab, play):
    """Gracefully, behind HAProxy. tests/faults/test_maintenance.py reboots all hosts."""
    play.options += ["--limit", "app-01"]
    graceful = {"aether_graceful": True, "aether_check_path": "/notes/count"}
    (lab.folder / "hook.yml").write_text("- import_tasks: say.yml")
    (lab.folder / "say.yml").write_text("- debug: msg='{{ aether_hook }} the {{ aether_action }}'")
    before = lab.pool.init_pid("app-01")
    with Requests([lab.ips[host] + ":8070" for host in MEMBERS], "/notes/count") as requests:
        text = play.works(MEMBERS, aether_after_member="hook.yml", **graceful)
    assert "after the reboot" in text
    assert requests.failures == [] and lab.pool.init_pid("app-01") != before
    assert carts(lab, "app-02") == 3 and re.search(
        r"\b0 of \d+ probes of /notes/count failed", text
    )


def test_slices(play):
    assert "cart:1.0.0" in play.looks(MEMBERS)


def test_migrations(play):
    text = play.looks(MEMBERS)
    assert "2 applications, 0 databases." in text and "(no application has migrations)" in text


def test_capacity(play):
    assert "cpu" in play.looks(MEMBERS).lower()


def test_support_bundle(play):
    assert "The support bundle is" in play.looks(MEMBERS)


def test_rehearse(lab, play):
    started = lab.started("app-01")
    assert "does all that was tried" in play.looks(MEMBERS)
    assert lab.started("app-01") == started
    assert "rehearsal.text" not in lab.get("app-01", "/api/config/overrides")
    assert lab.pool.exec("app-01", "find", "/run", "-name", "*aether-rehearsal*").stdout == ""


def test_thresholds(lab, play):
    play.works(MEMBERS)
    assert set(lab.get("app-03", "/api/thresholds")) == {"cpu.usage", "heap.usage"}


def test_keeper(play):
    play.looks(MEMBERS)  # site has installed them


def test_save_state(lab, play):
    play.works(MEMBERS, always="Save and verify the state")
    assert len(list((lab.folder / "states").iterdir())) == play.runs
    jars = [jar.read_bytes() for jar in lab.folder.glob("states/*/artifacts/*cart*.jar")]
    assert jars == [(lab.folder / "cart-1.0.0.jar").read_bytes()] * play.runs


def test_restore_state(lab, play):
    for host in MEMBERS:  # a keeper would save the deletion
        lab.pool.exec(host, "systemctl", "stop", "aether-keeper")
    lab.request("DELETE", "app-01", "/api/thresholds/cpu.usage")
    play.works(MEMBERS)
    assert "cpu.usage" in lab.get("app-02", "/api/thresholds")
    for host in MEMBERS:
        lab.pool.exec(host, "systemctl", "start", "aether-keeper")


def test_monitoring(lab, play):
    lab.pool.up([WATCHER])
    play.works(MEMBERS, monitoring=[WATCHER])
    metrics = lab.pool.exec(WATCHER, "curl", "-sf", "http://127.0.0.1:9185/metrics").stdout
    assert "aether_cluster_complete" in metrics


def test_full_restart(lab, play):
    lab.play("scale_slices", MEMBERS, given={"aether_artifact": CART, "aether_instances": 2})
    play.works_each_time(MEMBERS)
    assert carts(lab, "app-01") == 2


@pytest.mark.slow
def test_messages_flow_after_a_new_version_and_after_a_rollback(lab):
    """A subscriber that is replaced in place misses messages meanwhile."""
    for host in MEMBERS:
        lab.switch_now(host, app_errors="tags:1.2.0")
    given = {"aether_blueprint": "blog.toml", "aether_check_path": "/tags"}
    given["aether_deploy_allow"] = "lost_messages"
    ports = [f"{lab.ips[host]}:8070" for host in MEMBERS]
    for version, succeeds in (("1.1.0", True), ("1.2.0", False)):
        blog.write_jar(lab.folder, "tags", version)
        blueprint = blog.BLUEPRINT.replace("tags:1.0.0", f"tags:{version}")
        (lab.folder / "blog.toml").write_text(blueprint)
        lab.play("deploy", MEMBERS, given=given, ok=succeeds)
        assert "org.example:tags:1.1.0" in lab.request("GET", "app-01", "/api/slices/status")
        assert publish_through_each(ports, "/posts").complaints(["tags"]) == []


def test_undeploy(lab, play):
    lab.routes.remove("/notes/count")
    play.works(MEMBERS)
    assert carts(lab, "app-01") == 0


def test_uninstall(lab, play):
    lab.routes = []
    lab.topics = {}
    play.works(MEMBERS, monitoring=[WATCHER])
    left = "find /etc /opt /var/lib -maxdepth 3 -name 'aether*' ! -name aether-sim.json; pgrep java"
    found = {h: lab.pool.exec(h, "sh", "-c", left, check=False).stdout for h in (WATCHER, "app-01")}
    assert found[WATCHER] == "" and all("aether-state" in line for line in found["app-01"].split())


def test_no_play_of_readme_lacks_a_test():
    """A switchover needs two clusters, and is in tests/faults/test_switchover.py."""
    names = ("adopt", "plays_of_members", "recover", "plays_of_applications")
    texts = [Path(__file__).with_name(f"test_{name}.py").read_text("utf-8") for name in names]
    tests = set(re.findall(r"(?m)^def (test_\w+)", "\n".join(texts)))
    assert {"test_" + play for play in commands()} - tests == {"test_switchover"}
