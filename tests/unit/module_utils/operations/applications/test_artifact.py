# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""JARs reach the hosts' disks, or the repository of a simulated cluster."""

from __future__ import annotations

import hashlib
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    blueprint,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications.jars import (  # noqa: E501
    Jars,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications.slice_jars import (  # noqa: E501
    provide,
)
from support.clusters.rc4_members import OPEN, Members, codes
from support.files.artifacts import NAME, jar
from support.hosts.disks import LocalDisks

pytestmark = pytest.mark.usefixtures("quick_retries")

INFO = "/repository/info/com/example/greeter/1.0.0"
CLUSTER_FIRST = OPEN + '[slice]\nrepositories = ["builtin", "local"]\n'
WANTED = {
    "id": "com.example:app:1.0.0",
    "slices": [{"artifact": NAME, "instances": 3}],
    "stable_for": 0.0,
}
HOSTS = ["n1", "n2", "n3"]


@pytest.fixture
def cluster(tmp_path):
    """Its members look on their disks. The inventory has a fourth host."""
    with Members(tmp_path) as members:
        members.hosts = LocalDisks(tmp_path, [*HOSTS, "n4"])
        yield members.start_all()


@pytest.fixture
def uploading(tmp_path):
    """Its members ask the cluster's own repository first."""
    with Members(tmp_path, CLUSTER_FIRST).start_all() as members:
        yield members


def put(cluster, path, **options):
    return cluster.task(artifact, **{"artifact": NAME, "src": str(path), **options})


def refused(cluster, path, **options):
    return cluster.refusal(artifact, **{"artifact": NAME, "src": str(path), **options})


def methods(result):
    return [action["method"] for action in result["actions"]]


def remove(cluster, host):
    Path(cluster.hosts.folders[host].path, path_of(NAME)).unlink()


def test_a_jar_is_uploaded_once_and_every_member_shows_it(uploading, tmp_path):
    path = jar(tmp_path)
    sha1 = hashlib.sha1(path.read_bytes()).hexdigest()
    plan = put(uploading, path, check_mode=True)
    assert plan["changed"] and not plan["actions"][0]["sent"]
    done = put(uploading, path)
    assert methods(done) == ["COPY", "COPY", "COPY", "PUT"] and done["diff"] == plan["diff"]
    assert done["artifact"]["sha1"] == plan["artifact"]["sha1"] == sha1
    assert {uploading.request(host, "GET", INFO).body["sha1"] for host in HOSTS} == {sha1}
    assert not put(uploading, path)["changed"]


def test_other_content_under_the_same_name_is_refused(cluster, tmp_path):
    put(cluster, jar(tmp_path))
    other = jar(tmp_path, "two")
    error = refused(cluster, other)
    assert "another version" in error.message and "overwrite: true" in error.message
    assert refused(cluster, other, check_mode=True).message == error.message
    assert put(cluster, other, overwrite=True)["changed"]
    assert not put(cluster, other)["changed"]


@pytest.mark.parametrize("fault", ["error_after", "hang_after"])
def test_an_error_or_a_lost_answer_after_the_upload_is_no_failure(uploading, tmp_path, fault):
    uploading.write_faults = {"n1": fault}
    assert methods(put(uploading, jar(tmp_path), read_timeout=0.3)).count("PUT") == 1


def test_an_upload_that_a_member_does_not_show_is_an_error(uploading, tmp_path, monkeypatch):
    def stored_without_n3(client, endpoint, name):
        return None if endpoint.name == "n3" else stored(client, endpoint, name)

    stored = API.stored
    monkeypatch.setattr(API, "stored", stored_without_n3)
    error = refused(uploading, jar(tmp_path), timeout=0.3)
    assert error.kind == "not_stored" and "not every member shows it" in error.message
    assert error.data["result"]["changed"]


def test_nothing_is_uploaded_while_a_node_starts_unless_allowed(uploading, tmp_path, monkeypatch):
    starting = [Finding("starting", "n3 is not ready.", "allow_starting: true")]
    monkeypatch.setattr(artifact, "unsafe_to_write", lambda _look, allow: [] if allow else starting)
    for check_mode in (True, False):
        error = refused(uploading, jar(tmp_path), check_mode=check_mode)
        assert "n3 is not ready. (allow_starting: true)" in error.message
    assert put(uploading, jar(tmp_path), allow_starting=True)["changed"]
    assert not put(uploading, jar(tmp_path))["changed"]


def test_all_bad_input_is_said_at_once(three, tmp_path):
    text = tmp_path / "text.jar"
    text.write_text("no archive", encoding="utf-8")
    error = refused(three, text, artifact="greeter")
    assert error.kind == "bad_input" and len(error.data["findings"]) == 2
    assert "text.jar is not a complete JAR" in error.message
    assert "cannot be read" in refused(three, tmp_path / "none.jar").message


def test_a_blueprint_needs_its_artifact_first(cluster, tmp_path):
    error = cluster.refusal(blueprint, check_mode=True, **WANTED)
    assert codes(error) == ["no_artifact"] and "aether_artifact" in error.message
    assert set(methods(put(cluster, jar(tmp_path)))) == {"COPY"}
    assert cluster.task(blueprint, **WANTED)["changed"]
    assert put(cluster, jar(tmp_path))["artifact"]["deployed"]


def test_a_large_jar_never_goes_into_the_clusters_own_repository(uploading, tmp_path):
    large = jar(tmp_path, "x" * 11 * 2**20, "large")
    error = refused(uploading, large)
    assert codes(error) == ["too_large"] and "rolling_restart" in error.message
    uploading.in_session(lambda session: Jars(session, session.last).store_all({NAME: large}))
    assert uploading.hosts_with(NAME) == HOSTS and uploading.writes == []
    uploading.hosts = None
    assert "a controller that reaches the hosts" in refused(uploading, large).message


def test_a_new_host_gets_what_the_cluster_runs(cluster, tmp_path):
    """One whose node is down gets it later; one whose node runs must be reachable."""
    cluster.hosts.down = {"n4"}
    put(cluster, jar(tmp_path))
    cluster.task(blueprint, **WANTED)
    assert cluster.hosts_with(NAME) == HOSTS
    cluster.hosts.down = {"n2"}
    assert cluster.in_session(lambda session: provide(session, session.last)) == []
    assert cluster.hosts_with(NAME) == [*HOSTS, "n4"]
    error = refused(cluster, jar(tmp_path))
    assert error.kind == "jar_disk" and "n2" in error.message


def test_lost_parts_in_the_clusters_repository_are_no_obstacle(uploading, tmp_path, monkeypatch):
    def lost(*_asked):
        raise EndpointTrouble("error", "Corrupted artifact")

    put(uploading, jar(tmp_path))
    uploading.task(blueprint, **WANTED)
    remove(uploading, "n3")
    monkeypatch.setattr(API, "stored", lost)
    assert uploading.in_session(lambda session: provide(session, session.last)) == []
    assert uploading.hosts_with(NAME) == HOSTS
    known = uploading.in_session(lambda session: Jars(session, session.last).checksums([NAME]))
    assert known[NAME]["cluster"] == "", "so it is uploaded again"
