# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The answers of the simulated rc4 node against those of real ones."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from simrc4.copies import SYSTEM_STREAM
from simrc4.world import World

RECORDINGS = Path(__file__).resolve().parent.parent / "recordings" / "rc4"
NAMES = sorted(path.stem for path in RECORDINGS.glob("*.json"))


def recording(name):
    return json.loads((RECORDINGS / f"{name}.json").read_text())


def shape(value, path=""):
    """Return the path and the type of each value in an answer."""
    if isinstance(value, dict):
        return {leaf for key, item in value.items() for leaf in shape(item, f"{path}.{key}")}
    if isinstance(value, list):
        return {leaf for item in value for leaf in shape(item, f"{path}[]")}
    return {(path, type(value).__name__)}


def progress(view):
    """Return the state of each copy, and the distance of its offset from the head."""
    head = view["ownerHeadOffset"]
    return sorted(
        (copy["state"], head - copy["confirmedOffset"] if copy["confirmedOffset"] >= 0 else -1)
        for copy in view["replicas"]
    )


@pytest.fixture(scope="module")
def world():
    """Return three members with one event in their system stream."""
    world = World()
    world.form()
    world.running["n1"].event("QUORUM_ESTABLISHED", "Quorum established")
    world.switch("n1")
    world.advance(20)
    return world


@pytest.mark.parametrize("name", NAMES)
def test_an_answer_has_the_fields_and_types_of_the_real_one(world, name):
    real = recording(name)
    answer = world.request(real["node"].rpartition("-")[0], "GET", real["path"])
    assert answer.status == real["status"]
    assert shape(answer.body) == shape(real["body"])


@pytest.mark.parametrize("name", ["replicas-on-owner", "replicas-on-replica"])
def test_only_the_owner_knows_how_far_the_other_copies_are(world, name):
    real = recording(name)["body"]
    views = [
        world.get(host, f"/streams/{SYSTEM_STREAM}/0/replicas-local") for host in world.running
    ]
    view = next(view for view in views if view["servedByOwner"] == real["servedByOwner"])
    assert progress(view) == progress(real)


def test_readiness_has_the_real_components(world):
    real = recording("health-ready")["body"]["components"]
    simulated = world.request("n2", "GET", "/health/ready").body["components"]
    assert [part["name"] for part in simulated] == [part["name"] for part in real]
