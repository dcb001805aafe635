# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What earlier releases have stored opens whole: tests/stored has a folder for each form."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications import (
    predictions,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    intents,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
    state_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import summary
from hypothesis import given, settings
from hypothesis import strategies as st
from simnode.testing import SimCluster
from stored import record
from support.clusters.fakes import host, run
from support.clusters.rc4_members import Members
from support.clusters.rc4_tasks import paused
from support.files.stored_states import CART, CHECKOUT, GREETER, SHOP, STORED, restore, whole
from support.hosts import disks

pytestmark = pytest.mark.usefixtures("quick_retries")

LATEST = "latest"
RELEASES = sorted(path.name for path in STORED.iterdir() if path.is_dir() and path.name[0] != "_")
STATES = sorted(path.parent for path in STORED.glob("*/*/manifest.json"))
FIRST = {
    "blueprints": {SHOP: {CART: 2, CHECKOUT: 3}},
    "counts": {CART: (2, 1), CHECKOUT: (3, 2)},
    "thresholds": {
        "cpu.usage": {"warning": 0.6, "critical": 0.8},
        "heap.usage": {"warning": 0.7, "critical": 0.85},
    },
    "levels": {},
    "overrides": {},
    "jars": {CART: "89698b928f4c77ec1819baa502535e2be8c7aaae"},
}
SECOND = {
    "blueprints": {SHOP: {CART: 2}, "com.example:app:1.0.0": {GREETER: 1}},
    "counts": {CART: (3, 1), GREETER: (1, 1)},
    "thresholds": {"cpu.usage": {"warning": 0.6, "critical": 0.8}},
    "levels": {"org.example": "DEBUG"},
    "overrides": {"greeting": "hello", "shop.password": "***REDACTED***"},
    "jars": {GREETER: "89698b928f4c77ec1819baa502535e2be8c7aaae"},
}


def expected(release):
    return FIRST if release == "d36db00" else SECOND


@pytest.fixture
def cluster():
    """Three nodes that do not run yet."""
    with SimCluster(3, artifacts="") as made:
        yield made


def own_copy(release, name, folder, cluster):
    """A copy of a state that was saved at the addresses of this cluster."""
    path = folder / "states" / name
    shutil.copytree(STORED / release / name, path)
    manifest = json.loads((path / "manifest.json").read_text(encoding="utf-8"))
    manifest["endpoints"] = list(cluster.endpoints.values())
    (path / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
    return path


@pytest.mark.parametrize("release", RELEASES)
def test_a_state_of_each_release_is_read_whole(release):
    """The next test puts back the one of a full restart."""
    state = saved.read(str(STORED / release / "save_state"))
    for path in (STORED / release).glob("full_restart"):
        of_restart = saved.read(str(path))
        assert state.state == of_restart.state
        assert all(state.text(b.id) == of_restart.text(b.id) for b in state.state.blueprints)
    entries = saved.listing(str(STORED / release))
    (listed,) = [entry for entry in entries if entry["path"] == state.path]
    assert listed["complete"] and listed["ids"] == ["n1", "n2", "n3"] and not listed["why"]


@pytest.mark.parametrize("release", RELEASES)
def test_an_interrupted_full_restart_of_each_release_continues(cluster, tmp_path, release):
    """All nodes are down. The first release has told the hosts nothing, so only its state tells."""
    is_first, folder = release == "d36db00", tmp_path / "controller"
    path = own_copy(release, "full_restart" if is_first else "save_state", tmp_path, cluster)
    name = "" if is_first else path.name
    hosts = [host(cluster, node, active=False, full_restart=name) for node in cluster.ids]
    options = {"hosts": hosts, "state_dir": str(path.parent), "on_refusal": "report"}
    other = run(plan_info, cluster, change="start", **options)["plan"]
    assert [r["code"] for r in other["refusals"]] == ["interrupted"] and other["steps"] == []

    place = dict(directory=str(path.parent), temporary=True, folder=str(folder))
    found = run(state_info, cluster, hosts=hosts, **place)
    assert found["path"] == found["unfinished"] == str(path if is_first else folder / path.name)
    assert found["phase"] and found["saved"][0]["ids"] == cluster.ids
    if not is_first:
        assert found["fetch_from"] == "host-n1"
        packed = saved.pack(str(path), str(tmp_path))
        saved.unpack(Path(packed), found["path"])
    plan = run(plan_info, cluster, change="full_restart", phase=found["phase"], **options)["plan"]
    assert [step["action"] for step in plan["steps"]] == ["form"] * 3 and not plan["save"]
    cluster.start_all(toml=record.NODE)
    assert "Not restored" not in restore(cluster, found["path"])["msg"]
    for node in cluster.ids:
        assert whole(cluster, node) == expected(release)


def test_a_deployed_and_scaled_application_of_0_7_0_restores(tmp_path):
    """0.7.0 has deployed shop in two versions, scaled cart to 2, and saved it with its notes."""
    cart = "org.example:cart:1.1.0"
    with SimCluster(3) as cluster:
        hosts = disks.LocalDisks(tmp_path, cluster.ids)
        disks.start(cluster, hosts)
        path = own_copy("0.7.0", "after_deploy", tmp_path, cluster)
        options = {"path": str(path), "stable_for": 0.1, "folder": str(tmp_path)}
        assert "Every slice is active." in disks.run(state, cluster, hosts, **options)["msg"]
        shown = whole(cluster, "n2")
        assert shown["blueprints"] == {SHOP: {cart: 2}} and shown["counts"] == {cart: (2, 2)}
        assert shown["overrides"].keys() == saved.read(str(path)).state.overrides.keys() != set()
        assert not disks.run(state, cluster, hosts, **options)["changed"]


def test_a_paused_task_of_0_8_0_restores(tmp_path, monkeypatch):
    """0.8.0 has saved cart on 1.0.0-rc4, with one of its two scheduled tasks paused."""
    path = shutil.copytree(STORED / "0.8.0" / "paused_task", tmp_path / "state")
    assert json.loads((path / "manifest.json").read_text(encoding="utf-8"))["format"] == 3
    # Its JAR was made for the simulated node, and has the format of the April builds.
    monkeypatch.setattr(predictions, "ENVELOPES", {"8"})
    monkeypatch.setattr("simrc4.slices.OTHER_ENVELOPE", re.compile("(?!)"))
    with Members(tmp_path).start_all() as cluster:
        cluster.task(state, path=str(path), stable_for=0.1)
        assert cluster.active() == {CART: 3}
        assert paused(cluster) == ["bill"]


def without_place_and_time(folder):
    """Every stored file, with everything that is the same each time."""
    found = {}
    for path in folder.glob("**/*.*"):
        text = path.read_text(encoding="latin-1")
        text = re.sub(r"127\.0\.0\.1:\d+", "ADDRESS", text)
        text = re.sub(r'"(at|since|owner)": [^\n]*', r'"\1"', text)
        found[re.sub(r"-\w{8}.json", ".json", str(path.relative_to(folder)))] = text
    return found


def test_the_latest_form_is_recorded(cluster, tmp_path):
    """If this fails, stored files have another form than before.

    If a release has the former one, give tests/stored/latest the name of that release. Then record
    the new form (tests/stored/record.py). If older releases would lose a part of it, it also needs
    a higher number (stored.py).
    """
    cluster.start_all(toml=record.NODE)
    record.fill(cluster)
    record.record(cluster, tmp_path)
    assert without_place_and_time(tmp_path) == without_place_and_time(STORED / LATEST)


def spoilt(folder, name, **changes):
    """A saved state with changes in one of its files, in ``folder``."""
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(STORED / LATEST / "save_state", folder)
    data = json.loads((folder / name).read_text(encoding="utf-8"))
    (data[-1] if isinstance(data, list) else data).update(changes)
    (folder / name).write_text(json.dumps(data), encoding="utf-8")
    return str(folder)


def test_a_state_of_a_newer_release_is_refused(tmp_path):
    path = spoilt(tmp_path / "one", "manifest.json", format=99)
    with pytest.raises(AetherError) as caught:
        saved.read(path)
    assert caught.value.kind == "newer_release" and "Use that version" in caught.value.message
    assert "a newer version" in saved.listing(str(tmp_path))[0]["why"]


def test_a_drain_of_each_release_is_known():
    folders = sorted(STORED.glob("*/drains"))
    assert folders
    for folder in folders:
        text = next(folder.glob("*.json")).read_text(encoding="utf-8")
        (drain,) = intents.Intents(str(folder), json.loads(text)["endpoints"]).all()
        assert (drain["node"], drain["hold"]) == ("n3", True)
        assert drain["restore"] == {CART: {"from": 3, "to": 2}}


def test_a_drain_of_a_newer_release_is_refused(tmp_path):
    drain = {"node": "n3", "endpoints": ["http://n3"], "format": 99}
    (tmp_path / "drain-n3-0.json").write_text(json.dumps(drain), encoding="utf-8")
    with pytest.raises(AetherError) as caught:
        intents.Intents(str(tmp_path), ["http://n3"]).all()
    assert caught.value.kind == "newer_release"


ODD = st.recursive(
    st.sampled_from([None, True, -1, 0.5, 10**400, float("nan"), "", "../x", "\x1b[2J"]),
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.sampled_from("ab"), inner),
)
KEYS = ["format", "cluster", "at", "ids", "endpoints", "left_out", "files", "number", "digest"]


@settings(deadline=None, max_examples=150)
@given(st.sampled_from(KEYS), ODD)
def test_odd_values_are_one_sentence(tmp_path_factory, key, value):
    folder = tmp_path_factory.getbasetemp() / "odd"
    path = spoilt(folder / "one", "manifest.json", **{key: value})
    saved.listing(str(folder))
    try:
        found = saved.read(path)
        assert summary(found.state)
    except AetherError as error:
        assert error.kind in ("incomplete", "newer_release") and error.message.isprintable()
