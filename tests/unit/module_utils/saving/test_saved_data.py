# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The data that the JARs of a saved state declare."""

import zipfile

from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved_data import (
    jar_data_names,
)

RESOURCES = """
[entities.orders]
keyspace = "orders"
[streams.events]
partitions = 4
[mail]
topic_name = "letters"
durability = "durable"
[news]
topic_name = "news"
[database.shop]
username = "shop"
"""


def jar_with(path, name, content):
    with zipfile.ZipFile(path, "w") as jar:
        jar.writestr(name, content)
    return path


def test_keyspaces_streams_and_durable_topics_are_data(tmp_path):
    jar = jar_with(tmp_path / "a.jar", "META-INF/resources.toml", RESOURCES)
    expected = ["the keyspace orders", "the stream events", "the topic letters"]
    assert jar_data_names({"g:a:1": jar}) == expected


def test_a_slice_without_resources_has_none(tmp_path):
    assert jar_data_names({"g:a:1": jar_with(tmp_path / "a.jar", "A.class", "")}) == []


def test_a_slice_that_cannot_be_read_may_have_any(tmp_path):
    broken = jar_with(tmp_path / "a.jar", "META-INF/resources.toml", "[")
    jars = {"g:a:1": broken, "g:b:1": None, "g:c:1": tmp_path / "missing.jar"}
    assert jar_data_names(jars) == [f"any data of {artifact}" for artifact in jars]
