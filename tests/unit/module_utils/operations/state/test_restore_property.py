# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Any state, saved and restored into an empty cluster, is the same. All names may collide."""

from __future__ import annotations

import random

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved import Saved
from simnode.testing import SimCluster
from stored import record
from support.files.slice_jars import slice_jar
from support.files.stored_states import SHOP, STORED, restore, whole
from support.hosts.disks import LocalDisks, run, start

# The API hides the value of an override with the last name, so the save leaves that out.
NAMES = ["org.example:%s:1.0.0" % name for name in ("notes", "rates", "password")]


def fill(cluster, disks, folder, dice):
    slices, ids = dice.sample(NAMES, 3), dice.sample(NAMES, dice.randint(1, 3))
    for number, name in enumerate(slices):
        jar = folder / ("%d.jar" % number)
        slice_jar(jar, name)
        run(artifact, cluster, disks, artifact=name, src=str(jar))
    for number, identity in enumerate(ids):
        own = [{"artifact": a, "instances": dice.randint(1, 3)} for a in slices[number :: len(ids)]]
        own = [{**entry, "min_available": 1} for entry in own]  # else a restore raises it
        run(blueprint, cluster, disks, id=identity, slices=own, stable_for=0.0)
    for name in NAMES:
        writes = [
            ("scale", {"artifact": name, "instances": 3}),
            ("thresholds", {"metric": name, "warning": dice.randint(1, 7) / 10, "critical": 0.8}),
            ("logging/levels", {"logger": name, "level": dice.choice(["DEBUG", "WARN"])}),
            ("config", {"key": name, "value": dice.choice(NAMES)}),
        ]
        for path, body in dice.sample(writes, dice.randint(2, 4)):
            cluster.post("n1", "/api/" + path, body)
    cluster.wait(lambda: all(whole(cluster, n) == whole(cluster, "n1") for n in cluster.ids), "all")


def jars_in(folder):
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob("*.jar")}


@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 12))]
)
def test_a_restored_state_is_the_saved_one(tmp_path, seed):
    path = str(tmp_path / "saved")
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path / "old", cluster.ids)
        start(cluster, disks)
        fill(cluster, disks, tmp_path, random.Random(seed))
        before = whole(cluster, "n1")
        run(state, cluster, disks, state="saved", path=path, allow=["blueprint", "override"])
    hidden = before["overrides"].pop(NAMES[-1], None)
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path / "new", cluster.ids)
        start(cluster, disks)
        done = run(state, cluster, disks, path=path, stable_for=0.1)
        assert whole(cluster, "n1") == before
    assert ("Not restored" in done["msg"]) is bool(hidden)
    assert jars_in(tmp_path / "new") == jars_in(tmp_path / "old")


def test_a_wrong_exception_does_not_pass_the_last_check(monkeypatch):
    monkeypatch.setattr(Saved, "lost", {("blueprint", SHOP)})
    with SimCluster(3, artifacts="") as cluster:
        cluster.start_all(toml=record.NODE)
        with pytest.raises(AetherError, match="still differs .* blueprint " + SHOP):
            restore(cluster, STORED / "f20a7b23" / "save_state")
