# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which release a JAR is, and how versions are ordered."""

from __future__ import annotations

import zipfile

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.names import version_of
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.release import refusal
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.node_jar import of_jar
from support.files.node_jars import node_jar


@pytest.mark.parametrize(
    ("pom", "manifest", "release"),
    [
        ("1.0.0-alpha", "", ("1.0.0-alpha", "alpha", False)),
        ("1.0.0-rc1", "", ("the April candidate", "alpha", False)),
        ("0.25.0", "", ("0.25.0", "alpha", False)),
        ("1.0.0-rc1", "1.0.0-rc1", ("1.0.0-rc1", "none", False)),
        ("1.0.0-rc2", "", ("1.0.0-rc2", "none", False)),
        ("1.0.0-rc3", "unknown", ("1.0.0-rc3", "none", False)),
        ("", "1.0.0-rc4", ("1.0.0-rc4", "rc4", False)),
        ("", "1.0.0-rc4-SNAPSHOT", ("1.0.0-rc4-SNAPSHOT", "rc4", False)),
        ("", "1.0.0-rc10", ("1.0.0-rc10", "rc4", True)),
        ("", "1.0.0", ("1.0.0", "rc4", True)),
        ("", "1.1.0-alpha", ("1.1.0-alpha", "rc4", True)),
        ("", "2.0.0", ("2.0.0", "none", True)),
        ("", "2.0.0-alpha", ("2.0.0-alpha", "none", True)),
        ("10.1.0-SNAPSHOT", "", ("10.1.0-SNAPSHOT", "none", True)),
        ("", "", None),
    ],
)
def test_a_jar_names_its_release(tmp_path, pom, manifest, release):
    assert of_jar(node_jar(tmp_path / "a.jar", pom, manifest)) == release


def test_a_jar_without_compression_and_with_a_script_before_it(tmp_path):
    path = tmp_path / "a.jar"
    node_jar(path, "1.0.0-rc1", "1.0.0-rc1", compression=zipfile.ZIP_STORED)
    path.write_bytes(b"#!/bin/sh\n# The class is in META-INF/MANIFEST.MF\n" * 2 + path.read_bytes())
    assert of_jar(str(path)).name == "1.0.0-rc1"


def test_what_is_no_node_has_no_release(tmp_path):
    other = node_jar(tmp_path / "other.jar", manifest="3.2.1", main="org.example.Main")
    node_jar(tmp_path / "cut.jar", manifest="1.0.0-rc3")
    (tmp_path / "cut.jar").write_bytes((tmp_path / "cut.jar").read_bytes()[:55])
    (tmp_path / "text.jar").write_text("no archive")
    paths = [other, "", tmp_path, *(tmp_path / n for n in ("cut.jar", "text.jar", "missing.jar"))]
    assert [of_jar(str(path)) for path in paths] == [None] * 6
    assert refusal("It is", None) == ""


def test_a_refusal_names_the_release_and_what_works(tmp_path):
    text = refusal("a.jar is", of_jar(node_jar(tmp_path / "a.jar", manifest="1.0.0-rc2")))
    assert text.startswith("a.jar is Aether 1.0.0-rc2, which this collection cannot operate.")
    assert "It operates 1.0.0-rc4" in text
    assert refusal("a.jar is", of_jar(node_jar(tmp_path / "a.jar", manifest="1.0.0-rc4"))) == ""


@pytest.mark.parametrize(
    ("pom", "name"), [("1.0.0-rc1", "the April candidate"), ("1.0.0-alpha", "1.0.0-alpha")]
)
def test_an_april_build_is_refused_by_name_with_the_way_to_rc4(tmp_path, pom, name):
    text = refusal("a.jar is", of_jar(node_jar(tmp_path / "a.jar", pom)))
    assert name in text.partition(", which this collection cannot operate")[0]
    assert "Stay on version 0.15.0" in text and "deploy rebuilt slices" in text


def test_versions_are_ordered_as_maven_orders_them():
    before = "0.9.9 1.0.0-alpha 1.0.0-alpha2 1.0.0-beta1 1.0.0-M1 1.0.0-rc1 1.0.0-RC2 1.0.0-rc10"
    after = "1.0.0-SNAPSHOT 1.0.0 1.0.0-hotfix1 1.0.0-1 1.0.1-rc1 1.0.1 1.0.10 1.2.0"
    places = [version_of("org.example:shop2:" + v) for v in (before + " " + after).split()]
    assert all(one < other for one, other in zip(places, places[1:]))
    assert version_of("a.b:c:1.0.0.Final") == version_of("a.b:c:1.0.0")
