# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells from the JARs of slices which entities, streams and durable topics they keep in the nodes.

This is for a cluster that is down. One that runs lists them itself.
"""

from __future__ import annotations

import zipfile
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ..basics.files import ZIP_ERRORS
from ..basics.text_files import toml
from .saved import Saved

RESOURCES = "META-INF/resources.toml"
LARGEST_FILE = 1024 * 1024


def saved_data_names(saved: Saved) -> list[str]:
    """Return the keyspaces, streams and topics of a saved state, as in "the keyspace orders"."""
    return jar_data_names({**dict.fromkeys(saved.missing_jars), **saved.jars})


def jar_data_names(jars: Mapping[str, Path | None]) -> list[str]:
    """Return what these slices declare. One without a readable JAR may have any data."""
    names: set[str] = set()
    for artifact, path in jars.items():
        resources = _read_resources(path) if path else None
        names.update([f"any data of {artifact}"] if resources is None else declared(resources))
    return sorted(names)


def declared(resources: Mapping[str, Any], section: str = "") -> Iterator[str]:
    """Yield the data that the tables of a resources.toml declare. ``section``: their parent."""
    for name, table in resources.items():
        if not isinstance(table, dict):
            continue
        if section == "streams":
            yield f"the stream {name}"
        elif section == "entities":
            yield f"the keyspace {table.get('keyspace', name)}"
        elif str(table.get("durability")).lower() == "durable":
            yield f"the topic {table.get('topic_name', name)}"
        elif "keyspace" in table and "partition_count" in table:
            yield f"the keyspace {table['keyspace']}"
        else:
            yield from declared(table, f"{section}.{name}" if section else name)


def _read_resources(path: Path) -> dict[str, Any] | None:
    """Return the JAR's resources.toml, empty if it has none. None if it cannot be read."""
    try:
        with zipfile.ZipFile(path) as jar:
            if RESOURCES not in jar.namelist():
                return {}
            with jar.open(RESOURCES) as file:
                content = file.read(LARGEST_FILE + 1)
        return toml.loads(content.decode()) if toml and len(content) <= LARGEST_FILE else None
    except ZIP_ERRORS:
        return None
