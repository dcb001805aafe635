# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Damaged JARs: an unrelated one is skipped, and a needed one is named with its fault."""

from __future__ import annotations

import random
import tracemalloc
import zipfile
from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.archive import (
    UnfitJar,
    verify,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.slice_jar import (
    read_slice,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    build,
    deploy,
)
from simrc4 import disk
from support.clusters.rc4_members import SHOP, Members
from support.files.slice_jars import blueprint_jar, slice_jar

CART = "org.example:cart:1.0.0"
TEXT = SHOP % ("1.0.0", "1.0.0")


def add(jar, name, content, method=zipfile.ZIP_DEFLATED):
    with zipfile.ZipFile(jar, "a", method) as archive:
        archive.writestr(name, content)


def with_damaged(jar, name):
    add(jar, name, "some text " * 50)
    content = jar.read_bytes()
    start = content.index(name.encode()) + len(name)
    jar.write_bytes(content[:start] + b"\xff" * 8 + content[start + 8 :])


DAMAGES = {
    "is not a complete JAR": lambda jar: jar.write_bytes(jar.read_bytes()[:100]),
    "is damaged": lambda jar: with_damaged(jar, "Cart.class"),
    "is compressed with a method": lambda jar: add(jar, "Cart.class", "", zipfile.ZIP_BZIP2),
}


def refusal(source):
    with pytest.raises(AetherError) as error:
        build.read_build(source, [source.parent])
    return error.value.message


@pytest.fixture
def shop(tmp_path):
    (tmp_path / "shop.toml").write_text(TEXT)
    return tmp_path / "shop.toml"


@pytest.mark.parametrize("fault", DAMAGES)
def test_a_needed_jar_is_named(shop, tmp_path, fault):
    cart = slice_jar(tmp_path / "cart-1.0.0.jar", CART, calls=["org.example:pay:1.0.0"])
    pay = slice_jar(tmp_path / "pay-1.0.0.jar", "org.example:pay:1.0.0")
    packed = blueprint_jar(tmp_path / "shop.jar", TEXT)
    for jar, source in ((pay, shop), (cart, shop), (packed, packed)):
        DAMAGES[fault](jar)
        assert f"{jar} {fault}" in refusal(source)


def test_a_text_in_another_encoding_is_named(shop, tmp_path):
    cart = slice_jar(tmp_path / "cart-1.0.0.jar", CART)
    add(cart, "META-INF/resources.toml", "# Größe".encode("cp1252"))
    assert f"{cart} has a META-INF/resources.toml that is no text in UTF-8" in refusal(shop)


def test_an_unrelated_jar_is_skipped(shop, tmp_path):
    with_damaged(tmp_path / "another.jar", "META-INF/MANIFEST.MF")
    (tmp_path / "cart-0.9.0.jar").write_bytes(b"")
    (tmp_path / "folder.jar").mkdir()
    cart = slice_jar(tmp_path / "unusual.jar", CART)
    assert build.read_build(shop, [tmp_path]).files == {CART: cart}


def test_any_changed_byte_is_harmless_or_an_unfit_jar(tmp_path):
    jar = slice_jar(tmp_path / "cart.jar", CART)
    add(jar, "META-INF/resources.toml", "[database]\n" * 9)
    content = jar.read_bytes()
    chance = random.Random(1)
    for _try in range(400):
        changed = bytearray(content)
        changed[chance.randrange(len(content))] = chance.randrange(256)
        jar.write_bytes(changed)
        with suppress(UnfitJar):
            verify(jar)
            assert read_slice(jar).artifact == CART


@pytest.fixture
def cluster(tmp_path, quick_deployments):
    with Members(tmp_path) as members:
        yield members.start_all()


@pytest.mark.lengthy
def test_a_damaged_library_is_named(cluster, shop, tmp_path):
    slice_jar(tmp_path / "cart-1.0.0.jar", CART, libraries="[shared]\norg.example:lib:^2.0.0\n")
    with_damaged(tmp_path / "lib-2.0.0.jar", "Lib.class")
    assert "lib-2.0.0.jar is damaged" in cluster.refusal(deploy, src=str(shop)).message


@pytest.mark.lengthy
def test_a_version_whose_jar_is_damaged_on_the_hosts_can_be_replaced(cluster, tmp_path):
    cluster.task(deploy, **cluster.build("1.0.0"))
    for jar in (tmp_path / "hosts").rglob("cart-1.0.0.jar"):
        jar.write_bytes(jar.read_bytes()[:100])
    assert "is deployed" in cluster.task(deploy, **cluster.build("1.1.0"))["msg"]


@pytest.mark.lengthy
def test_a_slice_is_replaced_without_being_in_memory(cluster, tmp_path, monkeypatch):
    """The simulated nodes are in this process, so they read the JARs without the filling."""
    size = 32 * 2**20
    small = {}

    def path_of_node(path):
        file = Path(path)
        return SimpleNamespace(read_bytes=lambda: small.get(file.name) or file.read_bytes())

    monkeypatch.setattr(disk, "Path", path_of_node)
    for version in ("1.0.0", "1.1.0"):
        given = cluster.build(version)
        jar = tmp_path / f"cart-{version}.jar"
        small[jar.name] = jar.read_bytes()
        add(jar, "filling", bytes(size), zipfile.ZIP_STORED)
        tracemalloc.start()
        try:
            assert "is deployed" in cluster.task(deploy, **given)["msg"]
            assert tracemalloc.get_traced_memory()[1] < size / 2
        finally:
            tracemalloc.stop()
