# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells from the JARs of slices which data they keep in the nodes."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ..basics.files import ZIP_ERRORS
from ..basics.text_files import toml
from .saved import Saved

RESOURCES = "META-INF/resources.toml"
MANIFESTS = "META-INF/slice/"
CONTENT_STORE = re.compile(r"^(resource\.\d+)\.type=ContentStore\s*$", re.M)
LARGEST_FILE = 1024 * 1024


def jars_of(saved: Saved) -> dict[str, Path | None]:
    return {**dict.fromkeys(saved.missing_jars), **saved.jars}


def names_in_jars(jars: Mapping[str, Path | None], is_archived: bool) -> list[str]:
    """Name the data of these slices that a new cluster lacks, as in "the keyspace orders".

    ``is_archived``: the keyspaces, streams and topics come back. Otherwise a slice without a
    readable JAR may have any data.
    """
    names: set[str] = set()
    for artifact, path in jars.items():
        resources = _read_resources(path) if path else None
        if path and resources is not None:
            names.update(_never_archived(path, resources))
        if not is_archived:
            names.update([f"any data of {artifact}"] if resources is None else declared(resources))
    return sorted(names)


def _never_archived(jar: Path, resources: Mapping[str, Any]) -> Iterator[str]:
    """Yield the content stores and the distributed idempotency records, which have no logs."""
    with zipfile.ZipFile(jar) as archive:
        manifests = [name for name in archive.namelist() if name.startswith(MANIFESTS)]
        for name in manifests:
            text = archive.read(name).decode(errors="replace")
            for entry in CONTENT_STORE.findall(text):
                section = re.search(rf"^{re.escape(entry)}\.config=(.*)", text, re.M)
                yield f"the content store {section[1].strip() if section else jar.stem}"
    for name, table in _tables(resources):
        is_shared = str(table.get("mode")).lower() in ("distributed", "tiered")
        if is_shared and table.keys() & {"store_name", "retention_seconds"}:
            yield f"the idempotency store {table.get('store_name', name)}"


def _tables(resources: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    for name, table in resources.items():
        if isinstance(table, dict):
            yield name, table
            yield from _tables(table)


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
