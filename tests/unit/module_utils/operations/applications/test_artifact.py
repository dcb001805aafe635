# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""JARs into the repository of a simulated cluster, and a blueprint from nothing."""

from __future__ import annotations

import hashlib
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import v1
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import artifact, blueprint
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications.jars import Jars
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications.slice_jars import provide
from support.hosts.disks import LocalDisks, start
from support.hosts.disks import run as with_disks
from support.clusters.fakes import parameters, run
from simnode.testing import SimCluster
from support.files.artifacts import NAME, jar

pytestmark = pytest.mark.usefixtures("quick_retries")

INFO = "/repository/info/com/example/greeter/1.0.0"
TOML = '[app-http]\nenabled = false\n[cluster]\nenvironment = "local"\nnodes = 3\ntls = false\n[slice]\nrepositories = ["builtin"]\n'


@pytest.fixture(scope="module")
def three():
    """One cluster; each test has a name of its own in its repository."""
    with SimCluster(3) as cluster:
        cluster.start_all()
        yield cluster


def put(cluster, path, check_mode=False, **options):
    return run(artifact, cluster, check_mode=check_mode, **dict({"artifact": NAME, "src": str(path), "timeout": 5.0}, **options))


def refused(cluster, path, **options):
    with pytest.raises(AetherError) as caught:
        put(cluster, path, **options)
    return caught.value


def test_a_jar_is_stored_once_and_every_member_shows_it(three, tmp_path):
    path = jar(tmp_path)
    sha1 = hashlib.sha1(path.read_bytes()).hexdigest()
    plan = put(three, path, check_mode=True)
    assert plan["changed"] and not plan["actions"][0]["sent"] and three.request("GET", "n1", INFO)[0] == 500
    done = put(three, path)
    assert done["changed"] and done["diff"] == plan["diff"] and done["artifact"]["sha1"] == plan["artifact"]["sha1"] == sha1
    assert all(three.get(n, INFO)["sha1"] == sha1 for n in three.ids)
    again = put(three, path)
    assert not again["changed"] and again["actions"] == []


def test_other_content_under_the_same_name_is_refused(three, tmp_path):
    mine = {"artifact": "com.example:other:1.0.0"}
    put(three, jar(tmp_path), **mine)
    error, told = refused(three, jar(tmp_path, "two"), **mine), refused(three, jar(tmp_path, "two"), check_mode=True, **mine)
    assert error.kind == "refused" and "another version" in error.message and "overwrite: true" in error.message and error.message == told.message
    assert put(three, jar(tmp_path, "two"), overwrite=True, **mine)["changed"] and not put(three, jar(tmp_path, "two"), **mine)["changed"]


def test_an_error_or_a_lost_answer_after_the_write_is_no_failure(three, tmp_path):
    mine = {"artifact": "com.example:third:1.0.0", "read_timeout": 0.3}
    three.set("n1", error_but_applied=True)
    assert len(put(three, jar(tmp_path), **mine)["actions"]) == 1
    three.set("n1", error_but_applied=False, hang_writes="after")
    assert len(put(three, jar(tmp_path, "two"), overwrite=True, **mine)["actions"]) == 1
    three.set("n1", hang_writes="")


def test_a_member_that_does_not_show_it_is_named_at_the_deadline(three, tmp_path, monkeypatch):
    original = v1.stored
    monkeypatch.setattr(v1, "stored", lambda asker, endpoint, name: None if endpoint.name == "n3" else original(asker, endpoint, name))
    error = refused(three, jar(tmp_path), artifact="com.example:partly:1.0.0", timeout=0.3)
    assert error.kind == "not_stored" and "not every member shows it" in error.message and error.data["result"]["changed"]


def test_nothing_is_stored_while_a_node_starts_unless_that_is_allowed(three, tmp_path, monkeypatch):
    mine = {"artifact": "com.example:early:1.0.0"}
    starting = Finding("starting", "n3 is not ready.", "allow_starting: true")
    monkeypatch.setattr(artifact, "unsafe_to_write", lambda look, allowed: [] if allowed else [starting])
    error, told = refused(three, jar(tmp_path), **mine), refused(three, jar(tmp_path), check_mode=True, **mine)
    assert error.kind == "refused" and "n3 is not ready. (allow_starting: true)" in error.message and error.message == told.message and error.data["result"]["actions"] == []
    assert put(three, jar(tmp_path), allow_starting=True, **mine)["changed"]
    assert not put(three, jar(tmp_path), **mine)["changed"]


def test_bad_input_at_once_and_what_the_runbook_lacks(three, tmp_path):
    text = tmp_path / "text.jar"
    text.write_text("no archive", encoding="utf-8")
    error = refused(three, text, artifact="greeter")
    assert error.kind == "bad_input" and len(error.data["findings"]) == 2 and "text.jar is not a complete JAR" in error.message
    assert "cannot be read" in refused(three, tmp_path / "none.jar").message
    assert refused(three, jar(tmp_path), api="runbook").kind == "cannot"


def test_a_blueprint_from_nothing_needs_its_artifact_first(tmp_path):
    wanted = {"id": "com.example:app:1.0.0", "slices": [{"artifact": NAME, "instances": 2, "min_available": 1}], "stable_for": 0.1}
    with SimCluster(3) as cluster:
        cluster.start_all(toml=TOML)
        with pytest.raises(AetherError) as caught:
            run(blueprint, cluster, check_mode=True, **wanted)
        assert [r["code"] for r in caught.value.data["refusals"]] == ["no_artifact"] and "aether_artifact" in caught.value.message
        put(cluster, jar(tmp_path))
        assert run(blueprint, cluster, **wanted)["changed"] and put(cluster, jar(tmp_path))["artifact"]["deployed"]


# --- on the hosts' disks --------------------------------------------------------------------------


def stored(disks, name=NAME):
    """Nodes on whose disk the JAR is."""
    return [n for n, folder in disks.folders.items() if Path(folder.path, path_of(name)).is_file()]


@pytest.mark.parametrize("order", ['"local", "builtin"', '"builtin", "local"'])
def test_a_slice_runs_from_the_hosts_disks(tmp_path, order):
    """A cluster that an earlier release has formed gets the JAR in its own repository, too."""
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path, cluster.ids)
        start(cluster, disks, order)
        given = {"artifact": NAME, "src": str(jar(tmp_path))}
        planned = with_disks(artifact, cluster, disks, check_mode=True, **given)
        assert stored(disks) == [] and not planned["actions"][0]["sent"]
        done = with_disks(artifact, cluster, disks, **given)
        assert stored(disks) == cluster.ids and not with_disks(artifact, cluster, disks, **given)["changed"]
        uploads = [action["method"] for action in done["actions"]].count("PUT")
        assert uploads == (0 if order.startswith('"local') else 1)
        wanted = {"id": "com.example:app:1.0.0", "slices": [{"artifact": NAME, "instances": 3}]}
        assert with_disks(blueprint, cluster, disks, **wanted)["changed"]


def test_a_large_jar_needs_the_order_of_today(tmp_path):
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path, cluster.ids)
        start(cluster, disks, '"builtin", "local"')
        with pytest.raises(AetherError) as error:
            with_disks(artifact, cluster, disks, artifact=NAME, src=str(jar(tmp_path, "x" * 11 * 2**20, "large")))
        assert [r["code"] for r in error.value.data["refusals"]] == ["too_large"] and "rolling_restart" in error.value.message
        assert "a controller that reaches the hosts" in refused(cluster, tmp_path / "large.jar").message
    with SimCluster(3) as cluster:
        start(cluster, disks)
        assert [r["code"] for r in refused(cluster, tmp_path / "large.jar").data["refusals"]] == ["too_large"]


def test_a_large_jar_never_goes_into_the_clusters_own_repository(tmp_path):
    """Such as one that was released before the members got their former order back."""
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path, cluster.ids)
        start(cluster, disks, '"builtin", "local"')
        with Session(parameters(artifact, endpoints=cluster.endpoint_list())) as asking:
            asking.disks = disks
            (tmp_path / "large.jar").write_bytes(b"x" * 11 * 2**20)
            Jars(asking, asking.look()).store_all({NAME: tmp_path / "large.jar"})
        assert stored(disks) == cluster.ids and {a["method"] for a in asking.actions} == {"COPY"}


def test_a_new_host_gets_what_the_cluster_runs(tmp_path):
    """One whose node is down gets it later; one whose node runs must be reachable."""
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path, [*cluster.ids, "n4"])
        start(cluster, disks)
        disks.down = {"n4"}
        given = {"artifact": NAME, "src": str(jar(tmp_path))}
        with_disks(artifact, cluster, disks, **given)
        wanted = {"id": "com.example:app:1.0.0", "slices": [{"artifact": NAME, "instances": 3}]}
        with_disks(blueprint, cluster, disks, **wanted)
        disks.down = {"n2"}  # its node runs
        with Session(parameters(artifact, endpoints=cluster.endpoint_list())) as asking:
            asking.disks = disks
            assert provide(asking, asking.look()) == [] and stored(disks) == [*cluster.ids, "n4"]
        with pytest.raises(AetherError) as error:
            with_disks(artifact, cluster, disks, **given)
        assert error.value.kind == "jar_disk" and "n2" in error.value.message


def test_a_new_member_gets_its_jars_although_the_surveys_are_outdated(tmp_path):
    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path, [*cluster.ids, "n4"])
        start(cluster, disks)
        with_disks(artifact, cluster, disks, artifact=NAME, src=str(jar(tmp_path)))
        wanted = {"id": "com.example:app:1.0.0", "slices": [{"artifact": NAME, "instances": 3}]}
        with_disks(blueprint, cluster, disks, **wanted)
        disks.surveys = {node: disk.survey() for node, disk in disks.folders.items()}
        for node in ("n1", "n4"):
            Path(disks.folders[node].path, path_of(NAME)).unlink()
        with Session(parameters(artifact, endpoints=cluster.endpoint_list())) as asking:
            asking.disks = disks
            assert provide(asking, asking.look(), new="n4") == []
        assert stored(disks) == ["n2", "n3", "n4"], "n1 is checked before its own restart"


def test_lost_parts_in_the_clusters_repository_are_no_obstacle(tmp_path, monkeypatch):
    """A restart of members loses some in a cluster of an earlier release. The next one goes on."""

    def lost(*_asked):
        raise client.EndpointTrouble("error", "Corrupted artifact")

    with SimCluster(3) as cluster:
        disks = LocalDisks(tmp_path, cluster.ids)
        start(cluster, disks, '"builtin", "local"')
        with_disks(artifact, cluster, disks, artifact=NAME, src=str(jar(tmp_path)))
        with_disks(blueprint, cluster, disks, id="com.example:app:1.0.0", slices=[{"artifact": NAME, "instances": 3}])
        Path(disks.folders["n3"].path, path_of(NAME)).unlink()
        monkeypatch.setattr(v1, "stored", lost)
        with Session(parameters(artifact, endpoints=cluster.endpoint_list())) as asking:
            asking.disks = disks
            assert provide(asking, asking.look()) == [] and stored(disks) == cluster.ids
            assert Jars(asking, asking.look()).checksums([NAME])[NAME]["cluster"] == "", "uploaded again"
