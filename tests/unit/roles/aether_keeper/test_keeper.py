# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is on the hosts' disks after each change of the cluster, and what comes back."""

from __future__ import annotations

import json
import os
import shutil
import stat
import threading
import time
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from urllib.request import urlopen

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.notes import locking
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import digest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.program_files import (
    keeper_files,
)
from simrc4.free_ports import free_ports
from support.clusters.rc4_members import FiveMembers
from support.files.stored_states import APP, GREETER, STORED, overrides, thresholds, whole, write
from support.hosts.keeper_hosts import CART, SHOP, TOML, Hosts, newest_path, shorten_waits
from support.hosts.programs import imported, lay_out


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


def test_each_change_is_saved_on_every_host_and_comes_back_after_a_power_cut(hosts):
    cluster, before = hosts.cluster, hosts.saved("n1")
    assert before.counts == {CART: 3} and before.overrides == {"greeting": "hello"}
    assert before == hosts.saved("n2") == hosts.saved("n3")
    files = [p for p in hosts.folder.glob("n?/**/*") if p.is_file() and p.name != "confirmed.json"]
    assert files and {stat.S_IMODE(path.stat().st_mode) for path in files} == {0o600}
    shown = whole(cluster)
    hosts.restart_cluster(without=["n3"])
    assert cluster.blueprints() == []
    hosts.settle()
    assert hosts.saved("n1") == before and whole(cluster, "n2") == shown


@pytest.mark.lengthy
def test_only_the_leaders_keeper_sends_the_state_to_another_site(hosts):
    site = hosts.keepers["n1"].other_site
    (hosts.folder / "site").mkdir()
    for keeper in hosts.keepers.values():
        keeper.host.config.copy = str(hosts.folder / "site")
    for _copy in range(2):  # that of an earlier state may be under way
        hosts.round()
        site.copying.join()
    sent = {path.name for path in (hosts.folder / "site").iterdir()}
    own = {path.name for path in (hosts.folder / "n1").glob("shop-*")}
    assert sent <= own and newest_path(hosts.keepers["n1"]).name in sent
    assert [path.parent.name for path in hosts.folder.glob("n?/copied")] == ["n1"]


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
    write(cluster, "/logging/levels", {"logger": "org.example", "level": "DEBUG"})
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
    assert cluster.get("n1", "/logging/levels") == {"org.example": "DEBUG"}


@pytest.mark.lengthy
def test_a_cluster_that_does_not_answer_is_no_trouble_of_the_keeper(hosts, monkeypatch):
    """It is about to restore the state."""
    keeper, real = hosts.keepers["n1"], hosts.keepers["n1"].round

    def round_of(error):
        files = []

        def run():
            files.append(0.0)  # ends the loop
            if error is None:
                return real()
            raise error

        monkeypatch.setattr(keeper, "round", run)
        monkeypatch.setattr("aether_keeper.own_files", lambda _path: files)
        keeper.run("", [])
        return report(keeper.host, keeper.archive)["trouble"]

    from keeper.report import report

    for node in hosts.cluster.ids:
        hosts.cluster.kill(node)
    assert not round_of(None)
    assert round_of(OSError(28, "No space left on device"))


@pytest.mark.lengthy
def test_a_cluster_that_was_emptied_on_purpose_stays_empty(hosts):
    cluster = hosts.cluster
    write(cluster, "/blueprints/" + SHOP, method="DELETE")
    cluster.until(lambda: not cluster.active())
    hosts.settle()
    assert hosts.saved("n2").blueprints == () and cluster.blueprints() == []
    hosts.restart_cluster()
    hosts.settle()
    assert cluster.blueprints() == []


@pytest.mark.lengthy
def test_a_version_that_cannot_start_does_not_replace_the_saved_one(hosts):
    cluster = hosts.cluster
    cluster.switch_all(slice_fail="cart:2")
    write(cluster, "/blueprints", TOML.replace("cart:1", "cart:2"))
    hosts.rounds_until(lambda: cluster.blueprints() == [])
    hosts.settle()
    assert hosts.saved("n2").counts == {CART: 3}
    hosts.restart_cluster()
    hosts.settle()
    assert hosts.running() == {CART}


def test_nothing_is_saved_without_a_majority(hosts, capsys):
    before = hosts.versions()
    hosts.cluster.switch("n1", never_halts=True)
    hosts.cluster.kill("n2", "n3")
    hosts.cluster.until(lambda: not hosts.cluster.running["n1"].has_majority)
    assert not any(hosts.round()) and hosts.versions() == before
    assert "no majority" in capsys.readouterr().err


def test_nothing_is_restored_where_the_keepers_may_only_save(hosts, capsys):
    before = hosts.versions()
    for keeper in hosts.keepers.values():
        keeper.host.config.restore = False
    hosts.restart_cluster()
    assert not any(hosts.round()) and hosts.versions() == before
    assert hosts.cluster.blueprints() == [] and "Run restore_state" in capsys.readouterr().err


@pytest.mark.lengthy
def test_a_member_that_never_gets_ready_holds_up_no_restore(hosts):
    cluster = hosts.cluster
    hosts.restart_cluster()
    cluster.stop("n3")
    joiner = cluster.start_node("n3", "n3-9", toml=cluster.toml, never_ready=True).node
    cluster.until(lambda: joiner.is_listening)
    hosts.rounds_until(lambda: hosts.running() == {CART})


def test_nothing_is_put_back_while_a_play_changes_the_cluster(hosts):
    lock = hosts.folder / "lock"
    hosts.restart_cluster()
    lock.write_text(json.dumps({"until": time.time() + 60}), encoding="utf-8")
    assert not any(hosts.round()) and hosts.cluster.blueprints() == []
    lock.unlink()
    hosts.settle()
    assert hosts.cluster.blueprints() == [SHOP]


@pytest.mark.lengthy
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


@pytest.mark.lengthy
def test_a_slice_that_was_scaled_up_comes_back_with_that_count(hosts):
    write(hosts.cluster, "/scale", {"artifact": CART, "instances": 4})
    hosts.rounds_until(lambda: hosts.saved("n1").counts == {CART: 4})
    hosts.settle()
    hosts.restart_cluster()
    hosts.settle()
    assert whole(hosts.cluster)["counts"] == {CART: (4, 2)}


def give_state(hosts, source):
    """Put a stored state on each host, as its keeper would have left it."""
    checksum = digest(saved.read(str(source)).state)
    for node in hosts.cluster.ids:
        path = shutil.copytree(source, hosts.folder / node / "aether-20261220T182731Z-7")
        manifest = json.loads((path / "manifest.json").read_text(encoding="utf-8"))
        (path / "manifest.json").write_text(json.dumps({**manifest, "digest": checksum}))
        hosts.start_again(node)


@pytest.mark.lengthy
def test_keepers_restore_the_state_of_a_keeper_of_0_15_0(program, tmp_path, monkeypatch):
    shorten_waits(monkeypatch)
    cluster = FiveMembers(tmp_path)
    with Hosts(program, tmp_path, cluster, cluster="aether") as hosts:
        give_state(hosts, STORED / "0.15.0" / "keeper")
        for node in cluster.ids:
            config = {**vars(hosts.config_of(node)), "jars": cluster.hosts.folders[node].path}
            (tmp_path / "keeper.json").write_text(json.dumps({**config, "user": ""}))
            assert import_module("place_jars").main(str(tmp_path / "keeper.json")) is None
        hosts.settle()
        assert cluster.blueprints() == [APP, SHOP] and cluster.active() == {CART: 4, GREETER: 5}
        assert hosts.versions()["n1"][0] == 1000


@pytest.mark.lengthy
def test_keepers_take_the_settings_of_an_april_state_and_go_on(program, tmp_path, monkeypatch):
    shorten_waits(monkeypatch)
    with Hosts(program, tmp_path, cluster="aether") as hosts:
        give_state(hosts, STORED / "0.14.0" / "keeper")
        hosts.settle()
        assert thresholds(hosts.cluster) == {"cpu.usage": (0.6, 0.8)}
        assert overrides(hosts.cluster)["greeting"] == "hello"
        assert not list(import_module("place_jars").saved_jars(str(tmp_path / "n1"), "aether"))
        assert hosts.versions()["n1"][0] == 1000 and hosts.saved("n1").blueprints == ()
