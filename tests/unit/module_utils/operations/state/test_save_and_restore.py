# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Saves the state of a simulated cluster, and restores it."""

from __future__ import annotations

import hashlib
import json
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
    state_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    note_of,
)
from support.clusters.fakes import host, run
from support.files.slice_jars import slice_jar
from support.files.stored_states import (
    APP,
    CART,
    GREETER,
    SHOP,
    blueprint_text,
    members,
    overrides,
    set_threshold,
    thresholds,
    whole,
    write,
)

pytestmark = pytest.mark.usefixtures("quick_retries")

HIDDEN = {"my.key": "word"}
EXTRA = "\n[extra]\nword = 1\n"


def upload(cluster, artifact):
    _group, name, version = artifact.split(":")
    jar = slice_jar(cluster.folder / f"{name}.jar", artifact).read_bytes()
    path = f"/repository/com/example/{name}/{version}/{name}-{version}.jar"
    assert cluster.request("n1", "PUT", path, jar).status == 200


@pytest.fixture
def full(tmp_path):
    """A cluster with something of everything. Its blueprint has 4 carts, and 3 are wanted."""
    with members(tmp_path, '"builtin"').start_all() as cluster:
        upload(cluster, GREETER)
        write(cluster, "/blueprints", blueprint_text(SHOP, CART, 4))
        write(cluster, "/blueprints", blueprint_text(APP, GREETER))
        write(cluster, "/scale", {"artifact": CART, "instances": 3})
        set_threshold(cluster, "cpu.usage", 0.6, 0.8)
        write(cluster, "/thresholds/heap.usage", method="DELETE")
        write(cluster, "/logging/levels", {"logger": "org.example", "level": "DEBUG"})
        write(cluster, "/config", {"key": "my.key", "value": "word"})
        cluster.until(lambda: cluster.active() == {CART: 3, GREETER: 3})
        yield cluster


def save(cluster, name="s", **options):
    options = {"allow": ["blueprint"], "overrides": HIDDEN, **options}
    return run(state, cluster, state="saved", path=str(cluster.folder / name), **options)


def restore(cluster, **options):
    options = {"overrides": HIDDEN, "timeout": 10.0, "stable_for": 0.1, **options}
    return run(state, cluster, path=str(cluster.folder / "s"), **options)


def compare(cluster):
    return run(state_info, cluster, path=str(cluster.folder / "s"))


def read(cluster):
    return saved.read(str(cluster.folder / "s"))


def failing(call, *arguments, **options):
    with pytest.raises(AetherError) as caught:
        call(*arguments, **options)
    return caught.value


def lose_majority(cluster):
    cluster.switch("n3", never_halts=True)
    cluster.kill("n1", "n2")
    cluster.until(lambda: not cluster.running["n3"].has_majority)


def test_a_save_changes_nothing_in_the_cluster_and_is_idempotent(full, tmp_path):
    assert save(full, check_mode=True)["changed"] and not (tmp_path / "s").exists()
    done = save(full)
    assert done["changed"] and done["actions"] == []
    sizes = "blueprints: 2, slices: 2, thresholds: 1, logging levels: 1, configuration overrides: 1"
    assert f"{sizes}, artifacts: 1" in done["msg"]
    assert not save(full)["changed"]
    info = compare(full)
    assert info["equal"] and info["newer"] == [] and info["members"] == list(full.ids)
    nothing = restore(full)
    assert not nothing["changed"] and "Nothing differs" in nothing["msg"]


def test_what_was_saved_is_back_after_a_full_restart(full, tmp_path):
    before = whole(full)
    done = save(full)
    full.start_all()
    planned = restore(full, check_mode=True)
    assert full.blueprints() == [] and not any(action["sent"] for action in planned["actions"])

    back = restore(full, since=1.0)
    assert back["changed"] and back["downtime_seconds"] > 1
    assert "Every slice is active" in back["msg"]
    listed = [line for line in back["msg"].splitlines() if line.startswith("- ")]
    assert listed[0].startswith("- blueprints: ") and "- JARs: 1" in listed
    assert max(map(len, listed)) < 100 and "blueprints: 2, slices: 2" in back["table"][1]
    assert whole(full, "n3") == before and full.active() == {CART: 3, GREETER: 3}
    assert compare(full)["equal"] and not restore(full)["changed"]
    files = b"".join(path.read_bytes() for path in (tmp_path / "s").rglob("*.*"))
    assert "word" not in json.dumps([done, planned, back]) and b"word" not in files


@pytest.mark.lengthy
def test_a_restore_names_the_version_of_the_slices_not_of_the_first_id(full):
    newer = CART.replace("1.0.0", "1.1.0")
    write(full, "/blueprints", blueprint_text(SHOP, newer))
    full.until(lambda: full.active().get(newer))
    save(full)
    full.start_all()
    message = restore(full, check_mode=True)["msg"]
    assert "org.example:shop with slices 1.1.0" in message
    assert SHOP not in message


def test_what_is_not_supplied_is_refused_by_name(full, tmp_path):
    error = failing(save, full, allow=[], overrides={})
    names = ("my.key", SHOP, APP, "aether_overrides", "aether_blueprint_files")
    assert error.kind == "refused" and all(name in error.message for name in names)
    files = [tmp_path / "shop.toml", tmp_path / "app.toml"]
    files[0].write_text(blueprint_text(SHOP, CART, 4) + EXTRA)
    files[1].write_text(blueprint_text(APP, GREETER))
    assert save(full, allow=[], blueprint_files=list(map(str, files)))["changed"]
    assert "[extra]" in read(full).text(SHOP)
    assert "cannot be read" in failing(save, full, "t", blueprint_files=["/nowhere"]).message


@pytest.mark.lengthy
def test_a_whole_file_that_the_collection_applied_is_saved(full):
    text = blueprint_text(APP, GREETER) + EXTRA
    write(full, "/blueprints/" + APP, method="DELETE")
    full.until(lambda: GREETER not in full.active())
    assert run(blueprint, full, content=text)["changed"]
    assert run(blueprint, full, content=text)["actions"] == []
    error = failing(save, full, allow=[])
    assert SHOP in error.message and APP not in error.message
    save(full)
    assert read(full).text(APP) == text

    write(full, "/blueprints", blueprint_text(APP, GREETER, 4))  # so the kept file is an old one
    assert APP in failing(save, full, "t", allow=[]).message
    run(blueprint, full, id=APP, state="absent")
    assert list(overrides(full)) == ["my.key"]


def test_without_a_majority_nothing_is_saved_or_restored(full, tmp_path):
    save(full)
    lose_majority(full)
    noted = run(state, full, state="noted", phase="stopping", path=str(tmp_path / "s"))
    assert noted["journal"][-1]["phase"] == "stopping", "it is no change"
    assert failing(save, full, "t").kind in ("refused", "no_member_answers")
    assert not (tmp_path / "t").exists()
    assert failing(restore, full).kind in ("refused", "no_member_answers")
    table = run(state_info, full)["table"]
    assert any(line.startswith("n1") and "does not answer" in line for line in table)


def test_nobody_answers(full, tmp_path):
    full.kill(*full.ids)
    assert failing(save, full).kind == "no_member_answers" and not (tmp_path / "s").exists()
    assert run(state_info, full)["state"] is None


def test_a_node_that_waits_to_form_is_not_taken_for_an_empty_cluster(tmp_path):
    with members(tmp_path) as cluster:
        peers = {f"{name}-1": name for name in cluster.ids}
        node = cluster.start_node("n1", "n1-1", peers, toml=cluster.toml).node
        cluster.until(lambda: node.is_listening)
        assert failing(save, cluster).kind in ("refused", "no_member_answers")
        assert not (tmp_path / "s").exists()


def test_members_that_disagree(full, tmp_path, monkeypatch):
    """Each member answers for the logging levels itself."""
    shown = {"n1": "DEBUG", "n2": "DEBUG", "n3": "WARN"}

    def levels(_client, endpoint):
        if endpoint.name not in shown:
            raise EndpointTrouble("error", "it fails")
        return {"org.example": shown[endpoint.name]}

    monkeypatch.setitem(vars(API), "levels", levels)
    done = save(full)
    assert done["members"] == ["n1", "n2"]
    difference = ["logging level org.example: WARN, not DEBUG"]
    assert done["others"] == [{"members": ["n3"], "difference": difference}]
    del shown["n1"]
    assert "aether_state_source=ID" in failing(save, full, "t").message
    assert not (tmp_path / "t").exists()
    assert save(full, "t", source="n3")["members"] == ["n3"]
    assert failing(save, full, "u", source="n9").kind == "bad_input"


@pytest.mark.lengthy
def test_the_count_of_the_majority_is_saved(full, monkeypatch):
    counts = {"n1": 3, "n2": 3, "n3": 5}
    read_view = API.read_view

    def differing(client, endpoint):
        view = read_view(client, endpoint)
        count = counts[endpoint.name]
        evidence = tuple((what, str(count) if CART in what else n) for what, n in view.evidence)
        return replace(view, targets={**view.targets, CART: count}, evidence=evidence)

    monkeypatch.setitem(vars(API), "read_view", differing)
    done = save(full)
    assert (done["cluster"]["leader"], done["members"]) == ("n1", ["n1", "n2"])
    assert read(full).state.counts[CART] == 3


@pytest.mark.lengthy
def test_a_count_that_a_late_blueprint_has_undone_is_set_again(full, monkeypatch):
    save(full)
    full.start_all()
    put_back = state.Restore.put_back
    late = [{"artifact": CART, "instances": 4}]

    def with_late_write(restoring, steps):
        put_back(restoring, steps)
        if late:
            write(full, "/scale", late.pop())
            restoring.session.observe()

    monkeypatch.setattr(state.Restore, "put_back", with_late_write)
    assert restore(full)["state"]["counts"][CART] == 3


@pytest.mark.lengthy
def test_a_wrong_jar_comes_from_another_member_or_is_refused(full, tmp_path, monkeypatch):
    download = API.download
    damaged = {"n2"}

    def unreliable(client, endpoint, *more):
        if endpoint.name == "n1":
            raise EndpointTrouble("error", "it fails")
        return b"other" if endpoint.name in damaged else download(client, endpoint, *more)

    monkeypatch.setitem(vars(API), "download", unreliable)
    assert save(full)["changed"] and GREETER in read(full).jars
    damaged.add("n3")
    message = failing(save, full, "t").message
    assert GREETER in message and "returns other content" in message
    assert "aether_state_allow=artifact" in message
    assert not (tmp_path / "t").exists() and not (tmp_path / "t.part").exists()
    assert f"LOST, as allowed: {GREETER}" in save(full, "t", allow=["blueprint", "artifact"])["msg"]


@pytest.mark.lengthy
def test_a_member_that_hangs_is_asked_for_one_jar_only(full, monkeypatch):
    second = "com.example:mail:1.0.0"
    upload(full, second)
    write(full, "/blueprints", blueprint_text("com.example:post:1.0.0", second))
    full.until(lambda: full.active().get(second))
    download = API.download
    asked = []

    def hanging(client, endpoint, *more):
        asked.append(endpoint.name)
        if endpoint.name == "n1":
            raise EndpointTrouble("hanging", "too slow")
        return download(client, endpoint, *more)

    monkeypatch.setitem(vars(API), "download", hanging)
    save(full)
    assert list(read(full).jars) == [GREETER, second] and asked.count("n1") == 1


def test_newer_state_is_refused_with_the_difference_unless_it_may_be_overwritten(full):
    save(full)
    set_threshold(full, "cpu.usage", 0.3, 0.4)
    write(full, "/scale", {"artifact": CART, "instances": 5})
    error = failing(restore, full)
    assert error.kind == "newer_state"
    assert error.message == failing(restore, full, check_mode=True).message
    assert "threshold cpu.usage: 0.3/0.4, not 0.6/0.8" in error.message
    assert "instances of" not in error.message, "the autoscaler may have set that count"
    assert thresholds(full)["cpu.usage"] == (0.3, 0.4)
    assert "another state" in failing(save, full).message
    assert restore(full, overwrite=True)["changed"] and compare(full)["equal"]


def test_what_is_missing_comes_back_beside_something_newer(full):
    save(full)
    full.start_all()
    set_threshold(full, "cpu.usage", 0.3, 0.4)
    assert failing(restore, full).kind == "newer_state"
    assert restore(full, keep_newer=True)["changed"]
    assert thresholds(full)["cpu.usage"] == (0.3, 0.4)
    assert full.get("n2", "/logging/levels") == {"org.example": "DEBUG"}


def test_no_node_stops_when_the_cluster_has_changed_since_the_save(full, tmp_path):
    save(full)
    options = {"state": "noted", "path": str(tmp_path / "s")}
    assert failing(run, state, full, **options).kind == "bad_input"
    set_threshold(full, "cpu.usage", 0.3, 0.4)
    error = failing(run, state, full, phase="stopping", **options)
    assert "No node was stopped" in error.message and "0.3/0.4" in error.message
    set_threshold(full, "cpu.usage", 0.6, 0.8)
    journal = run(state, full, phase="stopping", **options)["journal"]
    assert [entry["phase"] for entry in journal] == ["stopping"]


@pytest.mark.lengthy
def test_another_controller_gets_the_state_of_a_full_restart_from_a_host(full, tmp_path):
    packed = save(full, packed=True, folder=str(tmp_path))["packed"]

    def from_host(there, here):
        if there != "/there/state.zip":
            raise OSError("gone")
        here.write_bytes(Path(packed).read_bytes())

    hosts = [host(full, node, full_restart="s") for node in full.ids]
    other = tmp_path / "other"
    asked = {"directory": str(tmp_path), "temporary": True, "folder": str(other), "hosts": hosts}
    found = run(state_info, full, **asked)
    path = found["path"]
    assert (path, found["phase"], found["fetch_from"]) == (str(other / "s"), "stopping", "host-n1")
    run(state, full, state="fetched", path=path, copy="/there/state.zip", from_host=from_host)
    assert run(state_info, full, path=path)["equal"]
    assert run(state_info, full, **asked)["fetch_from"] == ""
    error = failing(run, state, full, state="fetched", path=path + "2", from_host=from_host)
    assert "cannot be fetched: gone" in error.message
    set_threshold(full, "cpu.usage", 0.3, 0.4)
    error = failing(run, state_info, full, path=path, refuse_newer=True)
    assert "the cluster has newer state: threshold cpu.usage" in error.message


def test_hidden_overrides_have_to_be_given_again(full):
    save(full)
    full.start_all()
    error = failing(restore, full, overrides={})
    assert error.kind == "refused" and "my.key" in error.message and full.blueprints() == []


@pytest.mark.lengthy
def test_a_blueprint_that_aether_has_removed_is_named(full):
    old, relic = "org.example:old:1.0.0", "org.example:relic:1.0.0"
    text = blueprint_text(old, relic)
    full.switch_all(slice_fail="relic")
    write(full, "/config", {"key": note_of(old), "value": as_note(text)})
    write(full, "/blueprints", text)
    full.until(lambda: old not in full.blueprints())
    said = f"Aether has removed the blueprint {old}, because {relic} could not start on n"
    assert said in save(full)["msg"] and said in run(state_info, full)["msg"]


def test_overrides_that_the_api_shows_come_back_by_themselves(full):
    """Their values may be secret, so nothing shows them, and nothing that helps to guess them."""
    url, other = (f"jdbc:postgresql://shop:{n}-password@db/shop" for n in ("first", "second"))
    write(full, "/config", {"key": "datasource.url", "value": url})
    done = save(full)
    write(full, "/config", {"key": "datasource.url", "value": other})
    info = compare(full)
    (newer,) = info["newer"]
    assert "configuration override datasource.url: set (" in newer
    hashes = [hashlib.sha256(value.encode()).hexdigest()[:8] for value in (url, other)]
    assert not any(word in json.dumps([done, info]) for word in ("password", *hashes))
    full.start_all()
    back = restore(full)
    assert back["changed"] and "password" not in json.dumps(back)
    assert overrides(full)["datasource.url"] == url


def test_a_wrong_exception_does_not_pass_the_last_check(full, monkeypatch):
    save(full)
    full.start_all()
    monkeypatch.setattr(saved.Saved, "lost", {("blueprint", SHOP)})
    with pytest.raises(AetherError, match="still differs .* blueprint " + SHOP):
        restore(full)


def test_a_restore_fails_while_a_slice_is_not_active(full):
    save(full)
    full.start_all().switch_all(slice_delay=10_000.0)
    assert failing(restore, full, timeout=1.0).kind == "not_settled"
