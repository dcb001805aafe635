# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""All that a node looks for is on its disk, and stays while it may be needed."""

from __future__ import annotations

import os
import shutil
import time
import zipfile
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.names import as_node_writes
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.failures import (  # noqa: E501
    BEGUN,
    Event,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
    slice_jars,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from support.clusters.rc4_members import Members
from support.files.slice_jars import SHARED, slice_jar

MONEY, CACHE = "org.example:money:2.1.0-Final", "org.example:infra-cache:1.0.0"
USES = SHARED + "org.example:money:^2.1.0.Final\n[infra]\norg.example:infra-cache:^1.0.0\n"
TAX = "org.example:tax:1.0.0"


@pytest.fixture
def cluster(tmp_path):
    with Members(tmp_path).start_all() as members:
        members.files = tmp_path / "m2"
        yield members


def release(cluster, version, libraries=USES, **options):
    artifact, file = "org.example:cart:" + version, cluster.files / "shop.toml"
    slice_jar(cluster.files / path_of(artifact), artifact, calls=[TAX], libraries=libraries)
    text = 'id = "org.example:shop:%s"\n[[slices]]\nartifact = "%s"\n'
    file.write_text(text % (version, artifact))
    return cluster.task(deploy, src=str(file), min_healthy_time=0.0, **options)


def build_the_rest(cluster):
    slice_jar(cluster.files / path_of(TAX), TAX)
    for name in ("org.example:money:2.1.0.Final", CACHE):
        (cluster.files / path_of(name)).parent.mkdir(parents=True)
        with zipfile.ZipFile(cluster.files / path_of(name), "w") as jar:
            jar.writestr("Library.class", name)


@pytest.mark.lengthy
def test_libraries_and_called_slices_reach_each_host_or_are_refused(cluster):
    with pytest.raises(AetherError) as error:
        release(cluster, "2026.01.05", check_mode=True)
    refusals = error.value.data["refusals"]
    assert {r["sentence"].split()[0] for r in refusals} == {TAX, MONEY, CACHE}
    build_the_rest(cluster)
    release(cluster, "2026.01.05")
    assert not release(cluster, "2026.01.05")["changed"]
    shutil.rmtree(cluster.hosts.folders["n3"].path)  # as a new host
    cluster.task(slice_jars)
    for artifact in ("org.example:cart:2026.1.5", TAX, MONEY, CACHE):
        assert cluster.hosts_with(artifact) == ["n1", "n2", "n3"]
    with pytest.raises(AetherError) as error:
        release(cluster, "2026.2.0", USES.replace("core:^1.0.0-rc1", "core:^1.0.0-rc2"))
    assert [r["code"] for r in error.value.data["refusals"]] == ["newer_library"]
    assert "load first: 1.0.0-rc1" in error.value.message


@pytest.mark.lengthy
def test_a_version_stays_as_long_as_a_member_may_remember_it(cluster, monkeypatch):
    """A library stays for good."""

    def last_needed(hours):
        for marker in Path(folder.path).rglob(".copied"):
            os.utime(marker, (time.time() - hours * 3600,) * 2)

    build_the_rest(cluster)
    folder, first = cluster.hosts.folders["n1"], "org.example:cart:1.0.0"
    begun = [Event("", BEGUN, artifact=first)]  # the simulated node tells only failures
    monkeypatch.setattr(Session, "events", lambda *_asked: begun)
    release(cluster, "1.0.0")
    release(cluster, "1.1.0", SHARED)
    last_needed(hours=5)
    release(cluster, "1.2.0", SHARED)
    assert cluster.hosts_with(first) == ["n1", "n2", "n3"]
    last_needed(hours=5)
    for uptime, stays in ((6 * 3600, True), (3600, False)):
        folder.clean_jars([], uptime)
        assert ("n1" in cluster.hosts_with(first)) is stays
    assert "n1" in cluster.hosts_with(MONEY)


@pytest.mark.parametrize(
    ("given", "written"),
    [("1.2.3.Final", "1.2.3-Final"), ("2026.01.05", "2026.1.5"), ("1.0.0-rc-01", "1.0.0-rc-01")],
)
def test_versions_as_the_node_writes_them(given, written):
    assert as_node_writes("org.example:cart:" + given) == "org.example:cart:" + written
