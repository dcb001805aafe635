# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is on the hosts' disks after each change of the cluster, and what comes back after a fault.

What the keepers do about a lost majority and for single nodes is in test_keeper_restarts.py.
"""

from __future__ import annotations

import json
import os
import stat
import threading
import time
from contextlib import suppress
from functools import partial
from pathlib import Path
from urllib.request import urlopen

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.notes import locking
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.program_files import (
    keeper_files,
)
from simnode.testing import SimCluster, free_ports
from support.hosts.keeper_hosts import CART, QUICK, SHOP, TOML, Hosts, newest_path
from support.hosts.programs import imported, lay_out


@pytest.fixture
def hosts(program, tmp_path, monkeypatch):
    """Their keepers have saved a state with a blueprint, a threshold and a value."""
    for name, seconds in QUICK.items():
        monkeypatch.setattr(name, seconds)
    (tmp_path / "site").mkdir()
    with Hosts(program, tmp_path, copy=str(tmp_path / "site")) as found:
        found.fill()
        yield found


@pytest.mark.lengthy
def test_it_needs_no_ansible(tmp_path):
    lay_out(tmp_path, "aether_keeper", "aether_keeper.py")
    assert "ansible" not in imported(tmp_path, "aether_keeper")


@pytest.mark.lengthy
def test_the_program_answers_and_ends_when_its_files_change(program, tmp_path, monkeypatch):
    """With the configuration that the role writes. There is no cluster."""
    monkeypatch.setattr("aether_keeper.INTERVAL", 0.01)
    port = free_ports()[1]
    settings = {
        "aether_cluster_name": "shop",
        "aether_keeper_dir": "/var/lib/aether-state",
        "aether_keeper_listen": "127.0.0.1",
        "aether_keeper_port": port,
        "aether_keeper_python": "/usr/bin/python3",
        "aether_keeper_service_name": "aether-keeper",
        "aether_keeper_versions": 5,
        "aether_service_name": "aether",
    }
    endpoint = "n1=http://127.0.0.1:%d" % free_ports()[1]
    members = [{"id": "n1", "endpoint": endpoint, "address": "127.0.0.1"}]
    written = {file["path"]: file for file in keeper_files(settings, members, "n1")}
    config = json.loads(written["/etc/aether-keeper/keeper.json"]["content"])
    path = tmp_path / "keeper.json"
    (tmp_path / "run").mkdir()
    config.update(folder=str(tmp_path), lock=str(tmp_path / "run" / "lock"))
    path.write_text(json.dumps(config), encoding="utf-8")
    keeper = threading.Thread(target=program.main, args=(str(path),), daemon=True)
    keeper.start()
    said = {}
    while not said and keeper.is_alive():
        with suppress(OSError), urlopen("http://127.0.0.1:%d" % port, timeout=5) as answer:
            said = json.load(answer)
    assert (said["cluster"], said["member"], said["versions"]) == ("shop", "n1", [])
    assert (said["endpoints"], said["locked"], said["leaving"]) == ([endpoint], False, [])
    request = {"run": "here/1/1", "seconds": 60, "leaving": ["n5"]}
    lock = locking.decide({}, "taken", request, "boot", time.time())
    renewed = locking.decide(lock, "kept", {**request, "leaving": []}, "boot", time.time())
    (tmp_path / "run" / "lock").write_text(json.dumps(renewed), encoding="utf-8")
    with urlopen(f"http://127.0.0.1:{port}", timeout=5) as answer:
        said = json.load(answer)
    assert (said["locked"], said["leaving"]) == (True, ["n5"])
    (Path(program.__file__).parent / "keeper" / "new.py").touch()
    keeper.join(10)
    assert not keeper.is_alive()


@pytest.mark.parametrize("allowed", [[], ["open_route"]])
def test_the_keeper_connects_with_the_consent_to_open_routes(allowed):
    settings = {"aether_cluster_name": "shop", "aether_deploy_allow": allowed}
    members = [{"id": "n1", "endpoint": "n1=http://127.0.0.1:1", "address": "127.0.0.1"}]
    written = {file["path"]: file for file in keeper_files(settings, members, "n1")}
    config = json.loads(written["/etc/aether-keeper/keeper.json"]["content"])
    assert config["options"].get("allow_open_routes", False) == bool(allowed)


def test_each_change_is_saved_on_every_host_and_comes_back_after_a_power_cut(hosts):
    cluster, before = hosts.cluster, hosts.saved("n1")
    assert before.counts == {CART: 2} and before.overrides == {"greeting": "hello"}
    assert before == hosts.saved("n2") == hosts.saved("n3")
    files = [p for p in hosts.folder.rglob("*") if p.is_file() and p.name != "confirmed.json"]
    assert files and {stat.S_IMODE(path.stat().st_mode) for path in files} == {0o600}
    hosts.restart_cluster(without=["n3"])
    assert cluster.get("n1", "/api/blueprints") == {}
    hosts.settle()
    assert hosts.saved("n1") == before
    assert cluster.get("n2", "/api/thresholds")["cpu.usage"]["warning"] == 0.6
    assert cluster.get("n2", "/api/config/overrides")["greeting"] == "hello"
    assert cluster.get("n2", "/api/slices")["slices"][0]["targetInstances"] == 2


def test_only_the_leaders_keeper_sends_the_state_to_another_site(hosts):
    site = hosts.keepers["n1"].other_site
    for _copy in range(2):  # that of an earlier state may be under way
        hosts.round()
        site.copying.join()
    sent = {path.name for path in (hosts.folder / "site").iterdir()}
    own = {path.name for path in (hosts.folder / "n1").glob("shop-*")}
    assert sent <= own and newest_path(hosts.keepers["n1"]).name in sent


@pytest.mark.lengthy
def test_a_node_that_starts_gets_its_artifacts_back(hosts, monkeypatch):
    """Its part of the repository was in its memory, and the others never fill it again."""
    monkeypatch.setattr("aether_keeper.LOOK_EVERY", 0.0)
    cluster, jar = hosts.cluster, "/repository/org/example/cart/1.0.0/cart-1.0.0.jar"
    monkeypatch.setattr(
        "aether.generations.alpha.dialect.api.v1.repositories", lambda *_asked: ["builtin"]
    )
    assert cluster.request("PUT", "n1", jar, b"a slice")[0] == 201
    cluster.post("n1", "/api/logging/levels", {"logger": "org.example", "level": "DEBUG"})
    hosts.settle()
    for node in ("n3", "n2", "n1"):
        cluster.stop(node)
        cluster.start(node)
        cluster.wait(partial(cluster.sees_all, node, cluster.ids), "%s to join" % node)
        cluster.wait_for_quiet()
        hosts.settle()
    assert cluster.request("GET", "n2", jar)[0] == 200


@pytest.mark.lengthy
def test_a_full_disk_and_a_damaged_copy_cost_one_host_its_copy_and_nobody_else(
    hosts, monkeypatch, capsys
):
    cluster, keeper, real = hosts.cluster, hosts.keepers["n1"], os.fsync
    newest, before = newest_path(keeper), hosts.saved("n1")

    def full_disk(handle):
        if "/n1/" in os.readlink("/proc/self/fd/%d" % handle):
            raise OSError(28, "No space left on device")
        real(handle)

    monkeypatch.setattr(os, "fsync", full_disk)
    cluster.post("n1", "/api/logging/levels", {"logger": "org.example", "level": "DEBUG"})
    with pytest.raises(hosts.program.AetherError, match="No space left"):
        keeper.round()
    assert hosts.saved("n1") == before and newest.is_dir() and hosts.keepers["n2"].round()
    monkeypatch.setattr(os, "fsync", real)
    hosts.settle()
    assert hosts.saved("n1").levels == {"org.example": "DEBUG"}
    (newest_path(keeper) / "state.json").write_text("{}", encoding="utf-8")
    hosts.start_again("n1")
    assert hosts.saved("n1") == before
    assert "has changed since the save" in capsys.readouterr().err
    hosts.restart_cluster()
    hosts.settle()
    assert cluster.get("n1", "/api/logging/levels") == {"org.example": "DEBUG"}


def test_a_cluster_that_does_not_answer_is_no_trouble_of_the_keeper(hosts, monkeypatch):
    """It is about to restore the state."""
    keeper, real = hosts.keepers["n1"], hosts.keepers["n1"].round

    def round_of(error):
        def run():
            keeper.host.restarts = True  # ends the loop
            if error is None:
                return real()
            raise error

        monkeypatch.setattr(keeper, "round", run)
        monkeypatch.setattr("aether_keeper.own_files", lambda _path: [])
        keeper.host.restarts = False
        keeper.run("", [])
        return report(keeper.host)["trouble"]

    from keeper.report import report

    for node in hosts.cluster.ids:
        hosts.cluster.kill(node)
    assert not round_of(None)
    assert round_of(OSError(28, "No space left on device"))


def test_an_api_that_shows_no_state_is_named(program, tmp_path):
    refused = pytest.raises(program.AetherError, match="'runbook' shows no blueprints")
    with Hosts(program, tmp_path, SimCluster(3, api="runbook")) as hosts, refused:
        hosts.keepers["n1"].round()


def test_a_cluster_that_was_emptied_on_purpose_stays_empty(hosts):
    cluster = hosts.cluster
    cluster.request("DELETE", "n1", "/api/blueprint/" + SHOP)
    cluster.wait(lambda: all(cluster.get(n, "/api/slices") == {} for n in cluster.ids), "no slices")
    hosts.settle()
    assert hosts.saved("n2").blueprints == () and cluster.get("n1", "/api/blueprints") == {}
    hosts.restart_cluster()
    hosts.settle()
    assert cluster.get("n1", "/api/blueprints") == {}


@pytest.mark.lengthy
def test_a_version_that_cannot_start_gives_way_to_the_one_that_ran(hosts, monkeypatch):
    monkeypatch.setattr("aether.generations.alpha.keeper.lost_parts.FIRST", 0.2)
    cluster = hosts.cluster
    for node in cluster.ids:
        cluster.set(node, slice_fail="cart:2")
    new = TOML.replace("cart:1", "cart:2")
    assert cluster.request("POST", "n1", "/api/blueprint", new)[0] == 200
    hosts.rounds_until(lambda: cluster.get("n1", "/api/blueprints") == {}, "no blueprint")
    hosts.rounds_until(lambda: hosts.running() == {CART}, "the former version")
    hosts.settle()
    assert hosts.saved("n2").counts == {CART: 2}


@pytest.mark.lengthy
def test_a_slice_that_lacks_an_instance_for_good_gets_it_back(hosts, monkeypatch):
    """The leader took a failed start for lasting."""
    monkeypatch.setattr("aether.generations.alpha.keeper.lost_parts.FIRST", 0.2)
    cluster, leader = hosts.cluster, hosts.cluster.nodes["n1"]
    (node,) = {i["nodeId"] for i in cluster.get("n1", "/api/slices")["slices"][0]["instances"][1:]}
    leader.duties.slices.failing.never.add(CART)
    gone = {"instance/%s/%s" % (CART, node): None}
    cluster._call(lambda: leader.consensus.submit(gone))
    cluster.wait(lambda: hosts.active("n1") == 1, "one instance less")
    hosts.rounds_until(lambda: hosts.active("n1") == 2, "both instances")


def test_nothing_is_put_back_while_a_play_changes_the_cluster(hosts):
    lock = hosts.folder / "lock"
    hosts.restart_cluster()
    lock.write_text(json.dumps({"until": time.time() + 60}), encoding="utf-8")
    assert not any(hosts.round()) and hosts.cluster.get("n1", "/api/blueprints") == {}
    lock.unlink()
    hosts.settle()
    assert hosts.cluster.get("n1", "/api/blueprints") != {}


def test_the_keeper_looks_at_the_members_as_soon_as_a_play_has_ended(hosts, monkeypatch):
    hosts.settle()
    keeper, looks = hosts.keepers["n1"], []
    monkeypatch.setattr(keeper, "tend", lambda *seen: looks.append(seen) or True)
    monkeypatch.setattr(hosts.program, "LOOK_EVERY", 1000)
    monkeypatch.setattr(hosts.program, "LOOK_SOON", 1000)
    lock = hosts.folder / "lock"
    lock.write_text(json.dumps({"until": time.time() + 60}), encoding="utf-8")
    keeper.round()
    looks.clear()
    keeper.round()
    assert not looks
    lock.unlink()
    keeper.round()
    assert len(looks) == 1


@pytest.mark.parametrize(("version", "is_undone"), [("0.9.0", True), ("1.1.0", False)])
def test_an_older_version_that_the_autoscaler_starts_is_replaced(
    hosts, monkeypatch, version, is_undone
):
    """A later one may be from a rollout of the product."""

    def wanted():
        return [s["artifact"] for s in hosts.cluster.get("n2", "/api/slices").get("slices", [])]

    monkeypatch.setattr("aether.generations.alpha.keeper.lost_parts.FIRST", 0.0)
    other = CART.replace("1.0.0", version)
    hosts.cluster.autoscale("n1", other, 3)
    for _round in range(3):
        hosts.round()
    expected = ([CART], 2) if is_undone else ([other], 3)
    hosts.rounds_until(lambda: wanted() and (wanted(), hosts.active("n2")) == expected, "a version")
    hosts.settle()
    assert wanted() == expected[0]


@pytest.mark.lengthy
@pytest.mark.parametrize("by_earlier_release", [False, True])
def test_a_slice_that_the_autoscaler_has_scaled_up_comes_back(
    hosts, monkeypatch, by_earlier_release
):
    """Its minimum is more than the instances of its blueprint."""
    if by_earlier_release:
        text = TOML + "minAvailable = 3\n"
        monkeypatch.setattr("aether.operations.state.gathered.text_of", lambda _blueprint: text)
    hosts.cluster.autoscale("n1", CART, 3)
    hosts.rounds_until(lambda: hosts.saved("n1").counts == {CART: 3}, "the new number")
    hosts.settle()
    assert hosts.saved("n1").blueprints[0].slices == ((CART, 2, 3),)
    hosts.restart_cluster()
    hosts.settle()
    hosts.cluster.wait(lambda: hosts.active("n2") == 3, "three instances")
