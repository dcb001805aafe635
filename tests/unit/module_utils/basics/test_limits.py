# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The limits in the manual are those of the code, and each input past one is refused."""

from __future__ import annotations

import zipfile
from contextlib import contextmanager
from pathlib import Path

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics import limits
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.configuration import (
    configure,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    settings,
    state,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from support.clusters.rc4_members import OPEN, QUICK, SHOP, Members
from support.files.large_inputs import CART, DEPLOYMENTS, sparse
from support.files.slice_jars import blueprint_jar, slice_jar
from support.plays.host_variables import inventory

ROUTES = [("GET", "/cart/count", "public")]


@contextmanager
def members(folder, toml=OPEN):
    with Members(folder, toml) as made:
        yield made.start_all()


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with members(tmp_path_factory.mktemp("limits")) as started:
        yield started


def call(operation, cluster, **given):
    return cluster.task(operation, **given)


def refusal(operation, cluster, **given):
    """Return the message of a task that must leave the overrides and the hosts as they were."""
    before = cluster.get("n1", "/config/overrides")
    with pytest.raises(AetherError) as error:
        call(operation, cluster, **given)
    assert error.value.kind in ("bad_input", "refused")
    assert cluster.get("n1", "/config/overrides") == before
    assert not list(Path(cluster.hosts.folders["n1"].path).rglob("*.jar"))
    return error.value.message


@pytest.mark.lengthy
@pytest.mark.parametrize("name", DEPLOYMENTS)
def test_a_deployment_past_a_limit(cluster, tmp_path, name):
    limit, make = DEPLOYMENTS[name]
    assert limit.exceeded in refusal(deploy, cluster, src=str(make(tmp_path)))


def test_a_blueprint_given_as_content(cluster):
    text = SHOP % ("1.0.0", "1.0.0") + "#" * limits.BLUEPRINT_SIZE.most
    assert limits.BLUEPRINT_SIZE.exceeded in refusal(blueprint, cluster, content=text)


def test_settings_past_a_limit(cluster):
    many = {f"app.k{number}": "1" for number in range(limits.SETTINGS.most + 1)}
    for limit, given in (
        (limits.SETTINGS_SIZE, {"config": {"app.a": "x" * limits.SETTINGS_SIZE.most}}),
        (limits.SETTINGS_SIZE, {"config": {"app.a": '"' * (limits.SETTINGS_SIZE.most // 2)}}),
        (limits.SETTINGS, {"config": many}),
        (limits.SETTINGS, {"logging": dict.fromkeys(many, "INFO")}),
    ):
        assert limit.exceeded in refusal(settings, cluster, **given)


@pytest.mark.lengthy
def test_a_cluster_at_its_limits_deploys_and_saves_but_takes_no_more(tmp_path):
    """The copies of a blueprint during its replacement come on top of the limit."""

    def write(version, application="shop"):
        artifact = f"org.example:{application}-cart:{version}"
        slice_jar(tmp_path / f"{version}.jar", artifact, (), ROUTES)
        text = (SHOP % (version, version)).replace("shop", application)
        text = text.replace(":cart", f":{application}-cart") + "instances = 3\n"
        filling = "," * (limits.BLUEPRINT_SIZE.most - 1000)
        (tmp_path / "shop.toml").write_text(f'{text}[config]\ntext = "{filling}"\n')
        return {"src": str(tmp_path / "shop.toml"), "check_path": "/cart/count", **QUICK}

    with members(tmp_path) as full:
        call(deploy, full, **write("1.0.0"))
        room = limits.SETTINGS_SIZE.most - limits.BLUEPRINT_SIZE.most - 1000
        call(settings, full, config={"app.a": "," * room})
        with pytest.raises(AetherError, match=limits.SETTINGS_SIZE.exceeded):
            call(settings, full, config={"app.b": "x" * 5000})
        assert "is deployed" in call(deploy, full, **write("1.1.0"))["msg"]
        with pytest.raises(AetherError, match=limits.SETTINGS_SIZE.exceeded):
            call(deploy, full, **write("2.0.0", "other"))
        call(state, full, path=str(tmp_path / "state"), state="saved")
    assert saved.read(str(tmp_path / "state")).state.overrides["app.a"] == "," * room
    with members(tmp_path / "second") as second:
        call(settings, second, config={"app.b": "x" * 5000})
        message = refusal(state, second, path=str(tmp_path / "state"), keep_newer=True)
    assert limits.SETTINGS_SIZE.exceeded in message


@pytest.mark.lengthy
def test_the_slices_of_all_applications_count(tmp_path):
    with members(tmp_path) as running:
        call(deploy, running, **running.build("1.0.0"))
        slices = [{"artifact": f"org.example:s{n}:1.0.0"} for n in range(limits.SLICES.most)]
        with pytest.raises(AetherError, match=limits.SLICES.exceeded):
            call(blueprint, running, id="org.example:more:1.0.0", slices=slices)


@pytest.mark.parametrize("name", ["manifest.json", "state.json"])
def test_a_saved_state_past_the_limit(cluster, tmp_path, name):
    path = tmp_path / "state"
    call(state, cluster, path=str(path), state="saved")
    sparse(path / name, limits.STATE_FILE.most + 1)
    with pytest.raises(AetherError, match=limits.STATE_FILE.exceeded):
        saved.read(str(path))


def test_a_packed_state_that_is_too_large_or_damaged(tmp_path):
    packed = tmp_path / "state.zip"
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("state.json", "[]" * 100)
    content = packed.read_bytes()
    packed.write_bytes(content[:40] + b"\xff" * 4 + content[44:])
    with pytest.raises(AetherError, match="no complete saved state"):
        saved.unpack(packed, str(tmp_path / "state"))
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr("state.json", bytes(limits.STATE_FILE.most + 1))
    with pytest.raises(AetherError, match=limits.STATE_FILE.exceeded):
        saved.unpack(packed, str(tmp_path / "state"))


def test_a_configuration_past_a_limit():
    for limit, section in (
        (limits.CONFIG_SIZE, {"text": "x" * limits.CONFIG_SIZE.most}),
        (limits.SETTINGS, {f"k{number}": 1 for number in range(limits.SETTINGS.most + 1)}),
    ):
        (error,) = configure({}, {"app": section}).errors
        assert limit.exceeded in error


def test_an_inventory_past_the_limit():
    hosts = {f"n{number}": {} for number in range(limits.MEMBERS.most)}
    assert len(inventory(hosts).hosts) == limits.MEMBERS.most
    with pytest.raises(AnsibleError, match=limits.MEMBERS.exceeded):
        inventory({**hosts, "more": {}})


@pytest.mark.lengthy
def test_migrations_that_the_clusters_own_repository_would_lose(tmp_path):
    slice_jar(tmp_path / "cart-1.0.0.jar", CART, (), ROUTES)
    jar = blueprint_jar(tmp_path / "shop.jar", SHOP % ("1.0.0", "1.0.0"))
    with zipfile.ZipFile(jar, "a", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("schema/V001__seed.sql", " " * 11 * limits.MIB)
    with members(tmp_path, OPEN + '[slice]\nrepositories = ["builtin", "local"]\n') as uploading:
        assert "shop.jar has 11 MB" in refusal(deploy, uploading, src=str(jar))
