# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A saved state has the JARs that it names, and a restore puts them where the nodes look."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    state,
    state_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from support.clusters.fakes import run
from support.files.slice_jars import slice_jar
from support.files.stored_states import APP, GREETER, members

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_checks")]

DISK_FIRST, CLUSTER_FIRST = '"local", "builtin"', '"builtin", "local"'


@pytest.fixture
def jar(tmp_path):
    return slice_jar(tmp_path / "greeter.jar", GREETER)


def on_disk(cluster, node):
    return Path(cluster.hosts.folders[node].path, path_of(GREETER))


def release(cluster, jar):
    cluster.task(artifact, artifact=GREETER, src=str(jar))
    slices = [{"artifact": GREETER, "instances": 3}]
    cluster.task(blueprint, id=APP, slices=slices, stable_for=0.1)


def save(cluster, path):
    return cluster.task(state, state="saved", path=str(path), allow=["blueprint"])


@pytest.mark.parametrize(
    ("before", "after"),
    [(DISK_FIRST, DISK_FIRST), (CLUSTER_FIRST, DISK_FIRST), (DISK_FIRST, CLUSTER_FIRST)],
)
def test_a_saved_state_rebuilds_a_cluster_on_fresh_hosts(tmp_path, jar, before, after):
    path = str(tmp_path / "saved")
    with members(tmp_path / "old", before).start_all() as cluster:
        release(cluster, jar)
        cluster.hosts.down = {"n1"}
        assert "no JAR" not in save(cluster, path)["msg"]
    assert saved.read(path).jars[GREETER].read_bytes() == jar.read_bytes()

    with members(tmp_path / "fresh", after).start_all() as cluster:
        done = cluster.task(state, path=path)
        assert "Every slice is active" in done["msg"]
        assert all(on_disk(cluster, node).is_file() for node in cluster.ids)
        assert ("PUT" in [a["method"] for a in done["actions"]]) == (after == CLUSTER_FIRST)
        # A keeper cannot tell where the members look, so it uploads what the repository lacks.
        again = run(state, cluster, path=path)["actions"]
        assert [a["method"] for a in again] == ([] if after == CLUSTER_FIRST else ["PUT"])


@pytest.fixture
def without_jar(tmp_path, jar):
    """A cluster whose state was saved while no host could be reached."""
    with members(tmp_path).start_all() as cluster:
        release(cluster, jar)
        cluster.hosts.down = set(cluster.ids)
        done = save(cluster, tmp_path / "saved")
        assert done["missing_jars"] == [GREETER] and "cannot be reached" in done["warnings"][0]
        cluster.hosts.down = set()
        yield cluster


def test_a_state_without_a_jar_says_so(without_jar, tmp_path):
    assert "into a new directory" in save(without_jar, tmp_path / "saved")["warnings"][0]
    done = run(state, without_jar, state="saved", path=str(tmp_path / "other"), allow=["blueprint"])
    assert done["missing_jars"] == [GREETER] and "does not reach the disks" in done["warnings"][0]


def test_a_state_without_a_jar_needs_one_host_that_has_it(without_jar, tmp_path, jar):
    cluster = without_jar.start_all()
    path = str(tmp_path / "saved")
    for node in cluster.ids:
        on_disk(cluster, node).unlink()
    error = cluster.refusal(state, path=path, may_write=True)  # its probe changes nothing
    assert [refusal["code"] for refusal in error.data["refusals"]] == ["artifact"]
    assert not error.data["result"]["actions"]
    shutil.copy(jar, on_disk(cluster, "n2"))
    assert cluster.task(state, path=path)["changed"]
    assert cluster.active() == {GREETER: 3} and cluster.task(state_info, path=path)["equal"]


def test_a_jar_on_no_host_may_be_in_a_remote_repository(without_jar, tmp_path):
    with members(tmp_path / "fresh", '"local", "remote:central"').start_all() as cluster:
        done = cluster.task(state, path=str(tmp_path / "saved"), check_mode=True)
        assert "Would be restored" in done["msg"]


def test_a_jar_in_the_clusters_repository_is_saved_without_ssh(tmp_path, jar):
    with members(tmp_path, CLUSTER_FIRST).start_all() as cluster:
        release(cluster, jar)
        cluster.hosts.down = set(cluster.ids)
        save(cluster, tmp_path / "saved")
    assert list(saved.read(str(tmp_path / "saved")).jars) == [GREETER]


def test_what_deploy_has_released_comes_back_without_the_files(tmp_path):
    """Each version has a new id."""
    path = str(tmp_path / "saved")
    with members(tmp_path / "old", artifacts="").start_all() as cluster:
        for version in ("1.0.0", "1.1.0"):
            options = cluster.build(version)
            cluster.task(deploy, **options)
        given = {"state": "saved", "blueprint_files": [options["src"]]}
        assert cluster.task(state, path=str(tmp_path / "given"), **given)["changed"]
        cluster.task(state, state="saved", path=path)
    with members(tmp_path / "fresh", artifacts="").start_all() as cluster:
        cluster.task(state, path=path)
        assert cluster.active() == {"org.example:cart:1.1.0": 3}
