# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the files of a node as Aether does (docs/product.md 5), without the archive's code."""

from __future__ import annotations

import base64
import hashlib
import json
import struct
import zlib
from pathlib import Path

ORDERS, EVENTS, PLACED = "entity:orders", "shop:events:1.0.0", "topic:shop:placed:1.0.0"
LIFE = 4711
LARGEST = 2**63 - 1


def folder_of(stream):
    return f"{stream}@{LIFE}"


def _record(operation, key, body=b""):
    return struct.pack(">BBI", 1, operation, len(key)) + key + body


def upsert(key, state):
    return _record(0, key, state)


def delete(key):
    return _record(1, key)


def timer(operation, key, token, body=b""):
    """``operation``: 2 schedules, 3 cancels, 4 fires."""
    return _record(operation, key, struct.pack(">BQI", 1, 99, len(token)) + token + body)


def fold(payloads):
    """Return the states and the timers that Aether has after these records."""
    states, timers = {}, {}
    for payload in payloads:
        _version, operation, length = struct.unpack_from(">BBI", payload)
        key, body = payload[6 : 6 + length], payload[6 + length :]
        if operation == 0:
            states[key] = body
        elif operation == 1:
            states.pop(key, None)
            timers = {name: value for name, value in timers.items() if name[0] != key}
        else:
            end = 13 + struct.unpack_from(">I", body, 9)[0]
            timers.pop((key, body[13:end]), None)
            if operation == 2:
                timers[key, body[13:end]] = body
            elif operation == 4:
                states[key] = body[end:]
    return states, timers


def frame(offset, milliseconds, payload):
    crc = zlib.crc32(struct.pack(">QQ", offset, milliseconds) + payload)
    return struct.pack(">IQQI", len(payload), offset, milliseconds, crc) + payload


def read_log(path):
    """Return (offset, payload) of each record."""
    data, position, records = Path(path).read_bytes(), 0, []
    while position < len(data):
        length, offset, milliseconds, _crc = struct.unpack_from(">IQQI", data, position)
        payload = data[position + 24 : position + 24 + length]
        assert data[position : position + 24 + length] == frame(offset, milliseconds, payload)
        records.append((offset, payload))
        position += 24 + length
    return records


def _text(value):
    return bytes([17, len(value)]) + value.encode()


def _long(value):
    return struct.pack(">Bq", 14, value)


def _int(value):
    return struct.pack(">Bi", 13, value)


def declaration(
    name,
    partitions=1,
    copies=3,
    confirmations=2,
    most_records=100_000,
    most_milliseconds=LARGEST,
    life=LIFE,
):
    """Return the entry of a stream in the backup of 1.0.0-rc4."""
    limits = _long(most_records) + _long(LARGEST) + _long(most_milliseconds)
    retention = b"\xc3\x05" + limits + b"\xc2\x05\x01" + b"\x01"
    largest = 4 * 2**20 if name.startswith("entity:") else 2**20
    fields = [
        *(b"\xef\x0c", b"\xc6\x05", _text(name), _int(partitions), retention, _text("earliest")),
        *(_long(largest), b"\xc0\x05\x00", _int(copies), _int(confirmations), b"\xc5\x05\x00"),
        *(b"\x01", _long(life), _long(1_800_000_000_000)),
    ]
    return f"{base64.b64encode(b''.join(fields)).decode()} stream-config/{name}"


def backup(*entries, revision=10, magic="aether-kv-backup/1"):
    incarnation = b"\xae\x0d" + _text("L1") + _long(1) + _text("I1")
    entries = [f"{base64.b64encode(incarnation).decode()} cluster-incarnation", *entries]
    header = [magic, "lineage=L1", "incarnation=1", f"revision={revision}", "incarnation-id=I1"]
    header.append(f"entries={len(entries)}")
    digest = hashlib.sha256("".join(f"{line}\n" for line in header + entries).encode()).hexdigest()
    return "".join(f"{line}\n" for line in [*header, f"sha256={digest}", *entries])


class Log:
    """``payloads``: all that the copy has, of which those from ``first`` on are in the file."""

    def __init__(self, node, stream, number):
        self.node = node
        self.name = f"{folder_of(stream)}/{number}"
        self.path = node.streams / "wal" / f"{self.name}.wal"
        self.path.parent.mkdir(parents=True, exist_ok=True)
        self.path.touch()
        self.payloads, self.epochs, self.first = [], [], 0
        self.milliseconds = 1000

    def append(self, *payloads, epoch=1):
        if not self.epochs or self.epochs[-1][0] != epoch:
            self.epochs.append((epoch, len(self.payloads)))
            self._write_epochs()
        with open(self.path, "ab") as file:
            file.write(self._frames(payloads, len(self.payloads)))
        self.payloads += payloads

    def tear(self, payload, size):
        """Write only so many bytes of the next record. ``repair`` takes them away."""
        with open(self.path, "ab") as file:
            file.write(self._frames([payload], len(self.payloads))[:size])

    def repair(self):
        with open(self.path, "r+b") as file:
            file.truncate(len(self._frames(self.payloads[self.first :], self.first)))

    def cut_end(self, end):
        del self.payloads[end:]
        self.repair()
        self.epochs = [(epoch, start) for epoch, start in self.epochs if start < end]
        self._write_epochs()

    def seal(self, end, deletes=False):
        """Cut the records below ``end`` from the file. Unless ``deletes``, a segment has them."""
        if deletes:
            refs = self.node.refs
            self.node.refs = {name: refs[name] for name in refs if f"/{self.name}/" not in name}
            self.node.refs[f"stream-floors/{self.name}/{end - 1}"] = "0" * 64
        else:
            events = b"".join(
                struct.pack(">QQI", offset, self.milliseconds, len(payload)) + payload
                for offset, payload in enumerate(self.payloads[self.first : end], self.first)
            )
            history = struct.pack(">IH", 1, 7) + b"o.1.1.1" + bytes(8)
            block = self.node.store_block(bytes.fromhex("ae7e15965e610001") + history + events)
            self.node.refs[f"streams/{self.name}/{self.first}-{end - 1}"] = block
        self.node.write_snapshot()
        self.first = end
        self.path.with_suffix(".compact").write_bytes(self._frames(self.payloads[end:], end))
        self.path.with_suffix(".compact").replace(self.path)

    def checkpoint(self):
        """Store the entities as they are now, with the hashes of the last eight records."""
        states, timers = fold(self.payloads)
        window = list(enumerate(self.payloads))[-8:]
        lineage = struct.pack(">qqqqI", self.first - 1, 1, 1, 1, len(window))
        for offset, payload in window:
            lineage += struct.pack(">Q", offset) + hashlib.sha256(payload).digest()[:16]
        snapshot = struct.pack(">BI", 2, len(states))
        snapshot += b"".join(_chunk(key) + _chunk(state) for key, state in states.items())
        snapshot += struct.pack(">I", len(timers))
        for (key, token), body in timers.items():
            command = body[13 + len(token) :]
            snapshot += _chunk(key) + struct.pack(">I", 1) + _chunk(token) + body[1:9]
            snapshot += _chunk(command)
        self.node.store_block(b"LNGCKPT1" + _chunk(lineage) + snapshot)

    def _frames(self, payloads, start):
        return b"".join(frame(n, self.milliseconds, p) for n, p in enumerate(payloads, start))

    def _write_epochs(self):
        body = "aether-append-log-epochs v2\n"
        body += "".join(f"o.1.1.{epoch} {start}\n" for epoch, start in self.epochs)
        self.path.with_suffix(".epochs").write_text(f"{body}crc {zlib.crc32(body.encode()):x}\n")


def _chunk(data):
    return struct.pack(">I", len(data)) + data


class Node:
    """A process that its launcher has just started. ``generation``: None as by 0.16.0."""

    def __init__(self, data_dir, node_id, generation=0, members=()):
        self.data_dir, self.id, self.refs = Path(data_dir), node_id, {}
        folder = self.data_dir / "storage/ids" / node_id
        self.streams = folder / "data/stream-segments" / node_id
        self.streams.mkdir(parents=True)
        with open(self.data_dir / "used-ids", "a", encoding="utf-8") as file:
            file.write(f"{node_id}\n")
        declared = {"lineage": "", "streams": {}}
        about = {"generation": generation, "declared": declared, "members": list(members)}
        about.update(cursors=[], served_at=0.0)
        if generation is not None:
            origin = {"about": about, "backup": str(self.data_dir / "storage/backup")}
            (folder / "origin.json").write_text(json.dumps(origin))

    def log(self, stream, number=0):
        return Log(self, stream, number)

    def declare(self, *entries, **options):
        """Write the backup, as the leader does."""
        path = self.data_dir / "storage/backup/kv-backup/kv-backup.txt"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(backup(*entries, **options))

    def store_block(self, block):
        name = hashlib.sha256(block).hexdigest()
        path = self.streams / "segments" / name[:2] / name[2:4] / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(block)
        return name

    def write_snapshot(self):
        folder = self.streams / "snapshots"
        folder.mkdir(exist_ok=True)
        refs = "".join(f"{name}|{block}\n" for name, block in self.refs.items())
        (folder / "snapshot-000007.dat").write_text(f"epoch=7\n\n# Lifecycles\n\n# Refs\n{refs}")
        (folder / "LATEST").write_text("snapshot-000007.dat")
