# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What earlier releases have stored opens whole: tests/stored has a folder for each form."""

from __future__ import annotations

import json
import re
import shutil

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications import (
    predictions,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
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
from stored import record
from support.clusters.fakes import host, run
from support.clusters.rc4_members import FiveMembers, Members
from support.clusters.rc4_tasks import paused
from support.files.stored_states import APP, CART, GREETER, SHOP, STORED, whole

pytestmark = pytest.mark.usefixtures("quick_retries")

STATES = sorted(path.parent for path in STORED.glob("*/*/manifest.json"))
OF_RC4 = [STORED / "0.8.0" / "paused_task", *record.NEWEST.iterdir()]
OF_APRIL = [path for path in STATES if path not in OF_RC4]
FIRST_RELEASE = "d36db00"
HIDDEN = {"shop.password": "again"}
SETTINGS = {
    "thresholds": {"cpu.usage": (0.6, 0.8)},
    "levels": {"org.example": "DEBUG"},
    "overrides": {"greeting": "hello", "shop.password": "***REDACTED***"},
}


def name_of(path):
    return f"{path.parent.name}/{path.name}"


def settings_in(path):
    """What the cluster had when this state was saved."""
    if path.name == "after_deploy":
        defaults = {"cpu.usage": (0.7, 0.9), "heap.usage": (0.7, 0.85)}
        return {"thresholds": defaults, "levels": {}, "overrides": {}}
    if path.parent.name == FIRST_RELEASE:
        thresholds = {"cpu.usage": (0.6, 0.8), "heap.usage": (0.7, 0.85)}
        return {"thresholds": thresholds, "levels": {}, "overrides": {}}
    return SETTINGS


@pytest.mark.parametrize("path", STATES, ids=name_of)
def test_each_state_opens_whole(path):
    found = saved.read(str(path))
    assert found.state.blueprints
    assert all(kept.id in found.text(kept.id) for kept in found.state.blueprints)
    assert len(found.jars) == len(list(path.glob("artifacts/*"))) > 0
    (listed,) = [entry for entry in saved.listing(str(path.parent)) if entry["path"] == str(path)]
    assert listed["complete"] and listed["ids"][:3] == ["n1", "n2", "n3"] and not listed["why"]
    if path.name == "full_restart":
        assert found.state == saved.read(str(path.parent / "save_state")).state


@pytest.mark.parametrize(
    "path",
    [pytest.param(p, marks=() if "latest" in p.parts else pytest.mark.lengthy) for p in OF_APRIL],
    ids=name_of,
)
def test_a_state_of_april_gives_its_settings_and_names_what_to_rebuild(tmp_path, path):
    names = sorted(kept.id.rpartition(":")[0] for kept in saved.read(str(path)).state.blueprints)
    options = {"path": str(path), "overrides": HIDDEN, "stable_for": 0.0}
    with Members(tmp_path).start_all() as cluster:
        planned = cluster.task(state, check_mode=True, **options)
        done = cluster.task(state, **options)
        assert whole(cluster, "n2") == {"blueprints": {}, "counts": {}, **settings_in(path)}
        assert not cluster.task(state, **options)["changed"]
    assert not list(tmp_path.rglob("*.jar")), "the rebuilt JARs may have the same versions"
    (warning,) = done["warnings"]
    assert f"{', '.join(names)}. Rebuild these applications" in warning
    assert warning in done["msg"] and warning in planned["msg"]
    assert "Every slice is active" not in done["msg"]


@pytest.mark.lengthy
def test_a_state_of_april_leaves_a_rebuilt_application_alone(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        cluster.task(deploy, **cluster.build("2.0.0"))
        before = whole(cluster)
        path = STORED / "0.7.0" / "after_deploy"
        assert not cluster.task(state, path=str(path), overwrite=True)["changed"]
        assert whole(cluster) == before


@pytest.mark.parametrize("name", ["save_state", "keeper"])
def test_a_state_that_0_15_0_has_saved_on_rc4_restores_whole(tmp_path, name):
    path = STORED / "0.15.0" / name
    values = json.loads((path / "state.json").read_text(encoding="utf-8"))["values"]
    with FiveMembers(tmp_path).start_all() as cluster:
        done = cluster.task(state, path=str(path), overrides=HIDDEN)
        assert "Every slice is active." in done["msg"] and "Not restored" not in done["msg"]
        assert whole(cluster, "n4") == {
            **SETTINGS,
            "blueprints": {SHOP: {CART: 3}, APP: {GREETER: 5}},
            "counts": {CART: (4, 2), GREETER: (5, 4)},
            "overrides": {**SETTINGS["overrides"], **values},
        }
        assert cluster.active() == {CART: 4, GREETER: 5} and paused(cluster) == ["bill"]
        assert not cluster.task(state, path=str(path), overrides=HIDDEN)["changed"]
    jars = {jar.read_bytes() for jar in path.rglob("*.jar")}
    for node in cluster.ids:
        assert {jar.read_bytes() for jar in (tmp_path / "hosts" / node).rglob("*.jar")} == jars


def test_a_full_restart_that_0_15_0_has_begun_continues(tmp_path):
    """All nodes are down, and their hosts have the name of the saved state."""
    with Members(tmp_path).start_all() as cluster:
        cluster.kill(*cluster.ids)
        hosts = [host(cluster, node, active=False, full_restart="s") for node in cluster.ids]
        options = {"hosts": hosts, "on_refusal": "report"}
        other = run(plan_info, cluster, change="start", **options)["plan"]
        assert [r["code"] for r in other["refusals"]] == ["interrupted"] and other["steps"] == []

        found = run(state_info, cluster, hosts=hosts, directory=str(tmp_path))
        assert (found["path"], found["fetch_from"]) == (str(tmp_path / "s"), "host-n1")
        options["phase"] = found["phase"]
        plan = run(plan_info, cluster, change="full_restart", **options)["plan"]
    assert [step["action"] for step in plan["steps"]] == ["form"] * 3 and not plan["save"]


def test_a_paused_task_of_0_8_0_restores(tmp_path, monkeypatch):
    """0.8.0 has saved cart on 1.0.0-rc4, with one of its two scheduled tasks paused."""
    path = shutil.copytree(STORED / "0.8.0" / "paused_task", tmp_path / "state")
    assert json.loads((path / "manifest.json").read_text(encoding="utf-8"))["format"] == 3
    with Members(tmp_path).start_all() as cluster:
        refusal = cluster.refusal(state, path=str(path), may_write=True)  # a probe
        assert refusal.kind == "refused" and not refusal.data["result"]["actions"]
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
        text = re.sub(r'"(at)": [^\n]*', r'"\1"', text)
        found[str(path.relative_to(folder))] = text
    return found


@pytest.mark.lengthy
def test_the_newest_form_is_recorded(tmp_path):
    """If this fails, stored files have another form than before.

    Record the new form (tests/stored/record.py). If older releases would lose a part of it, it
    also needs a higher number (stored.py).
    """
    with FiveMembers(tmp_path).start_all() as cluster:
        record.fill(cluster)
        record.record(cluster, tmp_path / "new")
    assert without_place_and_time(tmp_path / "new") == without_place_and_time(record.NEWEST)


def spoilt(folder, name, **changes):
    """A saved state with changes in one of its files, in ``folder``."""
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(record.NEWEST / "save_state", folder)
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


ODD = st.recursive(
    st.sampled_from([None, True, -1, 0.5, 10**400, float("nan"), "", "../x", "\x1b[2J"]),
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.sampled_from("ab"), inner),
)
KEYS = [*saved.MANIFEST_FORM, "format"]


@pytest.mark.lengthy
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
