# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of a node's copies (docs/product.md 5). All records of a cluster have one epoch."""

from __future__ import annotations

import struct
import zlib
from typing import TYPE_CHECKING

from . import copies
from .state import Table

if TYPE_CHECKING:
    from .node import Node

HEADER = struct.Struct(">IQQI")  # length, offset, milliseconds, checksum


def write(node: Node) -> None:
    """Bring the log of each filled copy of this node up to date."""
    for name, stream in node.state.streams.items():
        for number, partition in enumerate(stream["partitions"]):
            copy = partition["copies"].get(node.id)
            if name != copies.SYSTEM_STREAM and copy and copy["ready_at"] is None:
                end = copies.confirmed_offset(copy, copies.head(node, name, partition)) + 1
                _write_copy(node, name, number, end)


def taken_over(node: Node, name: str, stream: Table, number: int) -> Table:
    """Return a partition of a new cluster, with the records that lie in this founder's folder."""
    partition = stream["partitions"][number]
    log = node.disk.read(f"{_path(node, name, stream, number)}.wal")
    if not log or node.switches.ignores_logs:
        return partition
    events = []
    while log:
        length, offset, _milliseconds, _checksum = HEADER.unpack_from(log)
        data = log[HEADER.size : HEADER.size + length].decode(errors="surrogateescape")
        events.append({"offset": offset, "data": data, "lost": 0, "epoch": 0})
        log = log[HEADER.size + length :]
    end = events[-1]["offset"] + 1
    own_copy = {node.id: {"ready_at": None, "stalls_at": None, "stuck_at": None}}
    return {**partition, "events": events, "written": end, "inherited": end, "copies": own_copy}


def _path(node: Node, name: str, stream: Table, number: int) -> str:
    folder = f"{node.settings.storage_root}/stream-segments/{node.id}/wal"
    return f"{folder}/{name}@{stream['life']}/{number}"


def _write_copy(node: Node, name: str, number: int, end: int) -> None:
    stream = node.state.streams[name]
    partition = stream["partitions"][number]
    path = _path(node, name, stream, number)
    if node.written.get(path) == (partition["lost"], end):
        return
    if not copies.is_damaged(node, name, number, node.id):
        node.disk.write(f"{path}.epochs", _epochs(partition))
    events = [event for event in partition.get("events", ()) if event["lost"] == partition["lost"]]
    payloads = {event["offset"]: event["data"].encode(errors="surrogateescape") for event in events}
    milliseconds = node.milliseconds(stream["since"])
    frames = [_frame(n, milliseconds, payloads.get(n, _new_entity(n))) for n in range(end)]
    node.disk.write(f"{path}.wal", b"".join(frames))
    node.written[path] = partition["lost"], end


def _epochs(partition: Table) -> bytes:
    """A partition that starts again empty gets a later epoch."""
    inherited = 0 if partition["lost"] else partition.get("inherited", 0)
    earlier = "o.0.0.1 0\n" if inherited else ""
    body = f"aether-append-log-epochs v2\n{earlier}o.1.1.{1 + partition['lost']} {inherited}\n"
    return f"{body}crc {zlib.crc32(body.encode()):x}\n".encode()


def _new_entity(offset: int) -> bytes:
    """Return the payload of a record that has no content of its own."""
    key = f"key-{offset}".encode()
    return struct.pack(">BBI", 1, 0, len(key)) + key + b"state"


def _frame(offset: int, milliseconds: int, payload: bytes) -> bytes:
    checksum = zlib.crc32(struct.pack(">QQ", offset, milliseconds) + payload)
    return HEADER.pack(len(payload), offset, milliseconds, checksum) + payload
