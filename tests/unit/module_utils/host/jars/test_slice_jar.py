# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the JARs of slices and blueprints say, and where they are found."""

from __future__ import annotations

import zipfile
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.needs import (
    Resource,
    Route,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.archive import (
    UnfitJar,
    opened,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.search import JarSearch
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.slice_jar import (
    BLUEPRINT,
    is_same_code,
    read_blueprint,
    read_dependencies,
    read_slice,
)
from support.files.slice_jars import HEAD, blueprint_jar, slice_jar

CART = "org.example:cart:1.1.0"
TEXT = 'id = "org.example:shop:1.1.0"\n'


def test_a_slice_says_what_it_needs(tmp_path):
    routes = [("GET", "/cart/{id:Long}", "role:buyer")]
    jar = slice_jar(tmp_path / "cart.jar", CART, [("SqlConnector", "database.stock")], routes)
    manifest = read_slice(jar)
    assert manifest.artifact == CART
    assert manifest.resources == (Resource("SqlConnector", "database.stock"),)
    assert manifest.routes == (Route("GET", "/cart/{id:Long}", "role:buyer"),)
    assert manifest.calls == ()


def test_topics_streams_and_interceptors_are_needs_too(tmp_path):
    """As the product's build writes them."""
    path = tmp_path / "cart.jar"
    with zipfile.ZipFile(path, "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", HEAD % (CART, "org.example.Other"))
        more = "slice.factory=%s\npublish.topic.0.config=topics.orders\nstream.access.0.config=a\n"
        jar.writestr("META-INF/slice/Other.manifest", more % "org.example.Other")
        jar.writestr(
            "org/example/Other.class", "org/pragmatica/aether/resource/interceptor/AInterceptor"
        )
    manifest = read_slice(path)
    assert manifest.resources == (
        Resource("Publisher", "topics.orders"),
        Resource("StreamAccess", "a"),
        Resource("AInterceptor", ""),
    )


def test_a_blueprint_with_indented_lines_is_replaced_whole(tmp_path):
    text = TEXT + "[[slices]]\n  instances = 2\n"
    jar = blueprint_jar(tmp_path / "shop.jar", text)
    with opened(jar) as archive:
        archive.copy_to(tmp_path / "copy.jar", BLUEPRINT, text, TEXT)
    assert read_blueprint(tmp_path / "copy.jar").text == TEXT


def test_a_rebuilt_jar_has_the_same_code(tmp_path):
    one, other = (slice_jar(tmp_path / name, CART) for name in ("one.jar", "other.jar"))
    for path, built, code in ((one, "1", b"code"), (other, "2", b"code")):
        with zipfile.ZipFile(path, "a") as jar:
            jar.writestr("META-INF/maven/pom.properties", built)
            jar.writestr("Cart.class", code)
    assert is_same_code(one, other.read_bytes())
    with zipfile.ZipFile(other, "a") as jar:
        jar.writestr("More.class", b"")
    assert not is_same_code(one, other)


def test_a_long_name_is_folded_in_the_manifest(tmp_path):
    artifact = "org.example.a-group-with-a-name-of-many:and-an-artifact-of-many-letters:1.0.0"
    folded = artifact[:50] + "\r\n " + artifact[50:]
    assert read_slice(slice_jar(tmp_path / "a.jar", folded)).artifact == artifact


@pytest.mark.parametrize("pattern", ["1.2.0", "^1.2.0", "~1.2.0", ">=1.2.0", "[1.2.0,2.0.0)"])
def test_a_called_slice_has_one_version(pattern):
    text = "[shared]\norg.example:lib:^9.0.0\n[slices]\norg.example:pay:%s\n" % pattern
    assert read_dependencies(text)[0] == ("org.example:pay:1.2.0",)


def test_migrations_belong_to_the_section_of_their_database(tmp_path):
    files = ("V002__b.sql", "V001__a.sql", "stock/V001__c.sql", "stock/notes.txt")
    jar = read_blueprint(blueprint_jar(tmp_path / "shop.jar", TEXT, *files))
    assert jar.text == TEXT
    assert {section: tuple(files) for section, files in jar.migrations.items()} == {
        "database": ("V001__a.sql", "V002__b.sql"),
        "database.stock": ("V001__c.sql",),
    }


def unfit(read, path):
    with pytest.raises(UnfitJar) as error:
        read(path)
    return error.value.fault


def test_files_that_are_no_jar_of_that_kind(tmp_path):
    text, slice_, shop = tmp_path / "a.txt", tmp_path / "cart.jar", tmp_path / "shop.jar"
    text.write_text("no JAR")
    assert unfit(read_slice, text) == "is not a complete JAR"
    assert unfit(read_slice, tmp_path / "none.jar") == "cannot be read (No such file or directory)"
    assert "has no Slice-Artifact" in unfit(read_slice, blueprint_jar(shop, TEXT))
    assert "has no META-INF/blueprint.toml" in unfit(read_blueprint, slice_jar(slice_, CART))


@pytest.mark.parametrize(
    "place", ["cart-1.1.0.jar", "org/example/cart/1.1.0/cart-1.1.0.jar", "other-name.jar"]
)
def test_where_the_jar_of_a_slice_may_be(tmp_path, place):
    jar = slice_jar(tmp_path / place, CART)
    search = JarSearch([Path("/nowhere"), tmp_path])
    assert search.find_slice(CART)[0] == jar
    assert search.remarks == {}


def test_a_file_with_the_name_of_another_slice(tmp_path):
    slice_jar(tmp_path / "cart-1.1.0.jar", "org.example:cart:1.0.0")
    search = JarSearch([tmp_path])
    assert search.find_slice(CART) is None
    assert "is the slice org.example:cart:1.0.0." in search.remarks[CART]


@pytest.mark.parametrize("folder", ["target", "cart/target", "slices/cart/target"])
def test_the_root_of_a_maven_project_is_searched(tmp_path, folder):
    artifact = "org.example:cart:1.0.0"
    jar = slice_jar(tmp_path / folder / "cart-1.0.0.jar", artifact)
    assert JarSearch([tmp_path]).find_slice(artifact)[0] == jar
