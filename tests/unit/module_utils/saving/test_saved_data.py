# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The data that the JARs of a saved state declare."""

import zipfile

from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved_data import (
    names_in_jars,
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
    assert names_in_jars({"g:a:1": jar}, is_archived=False) == expected


def test_a_slice_without_resources_has_none(tmp_path):
    jars = {"g:a:1": jar_with(tmp_path / "a.jar", "A.class", "")}
    assert names_in_jars(jars, is_archived=False) == []


def test_a_slice_that_cannot_be_read_may_have_any(tmp_path):
    broken = jar_with(tmp_path / "a.jar", "META-INF/resources.toml", "[")
    jars = {"g:a:1": broken, "g:b:1": None, "g:c:1": tmp_path / "missing.jar"}
    assert names_in_jars(jars, is_archived=False) == [f"any data of {each}" for each in jars]


def test_only_content_stores_and_shared_idempotency_records_are_never_archived(tmp_path):
    stores = '[idempotency.pay]\nstore_name = "payments"\nmode = "DISTRIBUTED"\n'
    stores += '[idempotency.own]\nstore_name = "own"\nmode = "LOCAL"\n'
    jar = jar_with(tmp_path / "a.jar", "META-INF/resources.toml", RESOURCES + stores)
    with zipfile.ZipFile(jar, "a") as file:
        manifest = "resource.0.config=pictures\nresource.0.type=ContentStore\n"
        file.writestr("META-INF/slice/A.manifest", manifest)
    names = names_in_jars({"g:a:1": jar, "g:b:1": None}, is_archived=True)
    assert names == ["the content store pictures", "the idempotency store payments"]
