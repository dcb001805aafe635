# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Any state, saved and restored into an empty cluster, is the same. All names may collide."""

from __future__ import annotations

import random

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from support.files.slice_jars import slice_jar
from support.files.stored_states import members, whole, write

# The API hides the value of an override with the last name, so the save leaves that out.
NAMES = ["org.example:%s:1.0.0" % name for name in ("notes", "rates", "password")]


def fill(cluster, dice):
    slices, ids = dice.sample(NAMES, 3), dice.sample(NAMES, dice.randint(1, 3))
    for number, name in enumerate(slices):
        jar = cluster.folder / ("%d.jar" % number)
        slice_jar(jar, name)
        cluster.task(artifact, artifact=name, src=str(jar))
    for number, identity in enumerate(ids):
        own = [{"artifact": a, "instances": 3} for a in slices[number :: len(ids)]]
        cluster.task(blueprint, id=identity, slices=own, stable_for=0.0)
    for name in NAMES:
        writes = [
            ("scale", {"artifact": name, "instances": 4}),
            ("thresholds", {"metric": name, "warning": dice.randint(1, 7) / 10, "critical": 0.8}),
            ("logging/levels", {"logger": name, "level": dice.choice(["DEBUG", "WARN"])}),
            ("config", {"key": name, "value": dice.choice(NAMES)}),
        ]
        for path, body in dice.sample(writes, dice.randint(2, 4)):
            write(cluster, "/" + path, body)


def jars_in(folder):
    return {path.relative_to(folder): path.read_bytes() for path in folder.rglob("*.jar")}


@pytest.mark.lengthy
@pytest.mark.parametrize(
    "seed", [0, 1, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(2, 12))]
)
def test_a_restored_state_is_the_saved_one(tmp_path, seed):
    path = str(tmp_path / "saved")
    with members(tmp_path / "old", artifacts="").start_all() as cluster:
        fill(cluster, random.Random(seed))
        before = whole(cluster)
        cluster.task(state, state="saved", path=path, allow=["blueprint", "override"])
    hidden = before["overrides"].pop(NAMES[-1], None)
    if hidden:
        before["overrides"][f"aether-unset.{NAMES[-1]}"] = hidden
    with members(tmp_path / "new", artifacts="").start_all() as cluster:
        done = cluster.task(state, path=path, stable_for=0.1)
        assert whole(cluster) == before
    assert ("Not restored" in done["msg"]) is bool(hidden)
    assert jars_in(tmp_path / "new" / "hosts") == jars_in(tmp_path / "old" / "hosts")
