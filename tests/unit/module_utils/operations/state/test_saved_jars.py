# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A saved state has the JARs that it names, and a restore puts them where the nodes look."""

from __future__ import annotations

import shutil
import zipfile
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    applying,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from simnode.testing import SimCluster
from support.clusters.fakes import parameters
from support.files.slice_jars import slice_jar
from support.hosts.disks import LocalDisks, run, start

NAME = "com.example:greeter:1.0.0"
WANTED = {"id": "com.example:app:1.0.0", "slices": [{"artifact": NAME, "instances": 3}]}
TODAY, FORMER = '"local", "builtin"', '"builtin", "local"'


@pytest.fixture
def jar(tmp_path):
    with zipfile.ZipFile(tmp_path / "greeter.jar", "w") as archive:
        archive.writestr("text", "one")
    return tmp_path / "greeter.jar"


def on_disk(disks, node):
    return Path(disks.folders[node].path, path_of(NAME))


def release(cluster, disks, jar):
    run(artifact, cluster, disks, artifact=NAME, src=str(jar))
    run(blueprint, cluster, disks, stable_for=0.1, **WANTED)


def save(cluster, disks, path):
    return run(state, cluster, disks, state="saved", path=str(path), allow=["blueprint"])


@pytest.mark.parametrize(("before", "after"), [(TODAY, TODAY), (FORMER, TODAY), (TODAY, FORMER)])
def test_a_saved_state_rebuilds_a_cluster_on_fresh_hosts(tmp_path, jar, before, after):
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path / "old", cluster.ids)
        start(cluster, disks, before)
        release(cluster, disks, jar)
        disks.down = {"n1"}
        assert "no JAR" not in save(cluster, disks, tmp_path / "saved")["msg"]
    assert saved.read(str(tmp_path / "saved")).jars[NAME].read_bytes() == jar.read_bytes()
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path / "fresh", cluster.ids)
        start(cluster, disks, after)
        done = run(state, cluster, disks, path=str(tmp_path / "saved"))
        assert "Every slice is active" in done["msg"]
        assert all(on_disk(disks, node).is_file() for node in cluster.ids)
        assert ("PUT" in [a["method"] for a in done["actions"]]) == (after == FORMER)
        # As a keeper, which uploads nothing that the members read from their disks.
        assert after == FORMER or not run(state, cluster, None, path=done["path"])["changed"]


def test_a_state_without_a_jar_says_so_and_is_refused_where_no_host_has_it(tmp_path, jar):
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path, cluster.ids)
        start(cluster, disks)
        release(cluster, disks, jar)
        disks.down = set(cluster.ids)
        for reach, name, why in (
            (disks, "saved", "cannot be reached"),
            (disks, "saved", "into a new directory"),
            (None, "other", "does not reach the disks"),
        ):
            done = save(cluster, reach, tmp_path / name)
            assert done["missing_jars"] == [NAME] and why in done["warnings"][0]
        disks.down = set()
        run(blueprint, cluster, disks, id=WANTED["id"], state="absent", stable_for=0.1)
        shutil.rmtree(tmp_path / "hosts")
        with pytest.raises(AetherError) as caught:
            run(state, cluster, disks, path=str(tmp_path / "saved"))
        assert [r["code"] for r in caught.value.data["refusals"]] == ["artifact"]
        assert not caught.value.data["result"]["actions"]


def test_a_cluster_that_asks_its_own_repository_first_needs_no_ssh(tmp_path, jar):
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path, cluster.ids)
        start(cluster, disks, FORMER)
        disks.down = set(cluster.ids)
        release(cluster, disks, jar)
        save(cluster, disks, tmp_path / "saved")
    assert list(saved.read(str(tmp_path / "saved")).jars) == [NAME]


def test_an_upload_that_the_members_will_not_find_has_a_warning(tmp_path, jar):
    with SimCluster(3) as cluster:
        start(cluster, LocalDisks(tmp_path, cluster.ids))
        for _run in ("first", "again"):
            done = run(artifact, cluster, None, artifact=NAME, src=str(jar))
            assert "aether_repositories: [builtin, local]" in done["not_on_disks"]


def test_what_deploy_has_released_comes_back_without_the_files(tmp_path):
    """Each version has a new id, a repair has set other numbers, and the autoscaler went back."""
    text = 'id = "com.example:app:{0}"\n[[slices]]\nartifact = "com.example:greeter:{0}"\n'
    new, file = "com.example:greeter:1.1.0", tmp_path / "app.toml"
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path / "old", cluster.ids)
        start(cluster, disks)
        for version in ("1.0.0", "1.1.0"):
            slice_jar(tmp_path / ("greeter-%s.jar" % version), "com.example:greeter:" + version)
            file.write_text(text.format(version) + "instances = 2\n")
            run(deploy, cluster, disks, src=str(file), min_healthy_time=0.1, stand_in=False)
        with Session(parameters(state, path="", endpoints=cluster.endpoint_list())) as session:
            leader = session.look().leader
            assert applying.apply_again(session, {new: [3, 2]}, {new: "A repair."})
        given = {"state": "saved", "blueprint_files": [str(file)]}
        assert run(state, cluster, disks, path=str(tmp_path / "given"), **given)["changed"]
        cluster.autoscale(leader, NAME, 3)
        done = run(state, cluster, disks, state="saved", path=str(tmp_path / "saved"))
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path / "fresh", cluster.ids)
        start(cluster, disks)
        assert run(state, cluster, disks, path=done["path"])["state"]["counts"] == {new: 3}
