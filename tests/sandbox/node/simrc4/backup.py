# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Aether's own backup, and what a new cluster restores with it (docs/product.md 3 and 5).

It has the declarations of the streams. The overrides stand for all the rest of the state.
"""

from __future__ import annotations

import hashlib
import json
import struct
from base64 import b64decode, b64encode
from typing import TYPE_CHECKING

from . import copies, logs
from .state import State, Table

if TYPE_CHECKING:
    from .node import Node

STREAM, OVERRIDES = "stream-config/", "config/overrides"
HEADER_LINES = 7
CONFIRMATIONS = 2
UNLIMITED = 2**63 - 1
BEFORE_LIFE = b"\xc5\x05\x00\x01"  # no compression, and no key


def write(node: Node) -> None:
    """Write the leader's backup, if its entries have changed."""
    state = node.state
    values = {OVERRIDES: json.dumps(state.overrides).encode()}
    for name, stream in state.streams.items():
        values[STREAM + name] = _declaration(name, stream)
    entries = [f"{b64encode(value).decode()} {key}\n" for key, value in sorted(values.items())]
    if node.written.get(node.settings.backup_file) == entries:
        return
    header = (
        f"aether-kv-backup/1\nlineage={state.lineage}\nincarnation={state.incarnation}\n"
        f"revision={state.index}\nincarnation-id={state.origin}\nentries={len(entries)}\n"
    )
    body = "".join(entries)
    digest = hashlib.sha256((header + body).encode()).hexdigest()
    node.disk.write(node.settings.backup_file, f"{header}sha256={digest}\n{body}".encode())
    node.written[node.settings.backup_file] = entries


def restored(node: Node, state: State) -> State:
    """Return the first state of a cluster with what this founder's backup and logs have."""
    content = node.disk.read(node.settings.backup_file) if node.settings.restores_backup else None
    if not content:
        return state
    lines = content.decode().splitlines()
    header = dict(line.split("=") for line in lines[1:HEADER_LINES])
    entries = [line.split(" ", 1) for line in lines[HEADER_LINES:]]
    values = {key: b64decode(value) for value, key in entries}
    names = [key.removeprefix(STREAM) for key in values if key.startswith(STREAM)]
    names = [name for name in names if name != copies.SYSTEM_STREAM]
    return state._replace(
        lineage=header["lineage"],
        incarnation=int(header["incarnation"]) + 1,
        overrides=json.loads(values.get(OVERRIDES, "{}")),
        streams={name: _stream(node, name, values[STREAM + name]) for name in names},
    )


def _declaration(name: str, stream: Table) -> bytes:
    retention = b"\xc3\x05" + _long(UNLIMITED) * 3 + b"\xc2\x05\x01\x01"
    fields = [
        *(b"\xef\x0c\xc6\x05", _text(name), _int(len(stream["partitions"])), retention),
        *(_text("earliest"), _long(2**20), b"\xc0\x05\x00", _int(copies.COPIES)),
        *(_int(CONFIRMATIONS), BEFORE_LIFE, _long(stream["life"]), _long(0)),
    ]
    return b"".join(fields)


def _stream(node: Node, name: str, declaration: bytes) -> Table:
    _kind, count = struct.unpack_from(">Bi", declaration.partition(_text(name))[2])
    _kind, life = struct.unpack_from(">Bq", declaration.partition(BEFORE_LIFE)[2])
    stream = {**copies.new_stream(node, count), "life": life}
    partitions = [logs.taken_over(node, name, stream, number) for number in range(count)]
    return {**stream, "partitions": partitions}


def _text(value: str) -> bytes:
    return bytes([17, len(value)]) + value.encode()


def _int(value: int) -> bytes:
    return struct.pack(">Bi", 13, value)


def _long(value: int) -> bytes:
    return struct.pack(">Bq", 14, value)
