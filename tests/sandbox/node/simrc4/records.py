# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates, writes and reads a stream through the management API, without an application."""

from __future__ import annotations

from typing import TYPE_CHECKING

from . import copies
from .answers import Failure, body_of
from .http import Request
from .state import Table

if TYPE_CHECKING:
    from .node import Node

USUAL_PARTITIONS = 4


def create(node: Node, request: Request, address: str) -> Table:
    if address in node.state.streams:
        return {"address": address, "status": "exists"}
    stream = copies.new_stream(node, body_of(request).get("partitions", USUAL_PARTITIONS))
    node.write(streams={**node.state.streams, address: stream})
    return {"address": address, "status": "created"}


def publish(node: Node, request: Request, address: str) -> Table:
    body = body_of(request, data=str)
    number = body.get("partition", 0)
    partition = _served_partition(node, address, number)
    offset = copies.head(node, address, partition)
    # What was lost before tells this record from one that an emptied partition had there.
    event = {"offset": offset, "data": body["data"], "lost": partition["lost"]}
    stream = node.state.streams[address]
    partitions = list(stream["partitions"])
    partitions[number] = {
        **partition,
        "written": partition["written"] + 1,
        "events": [*partition.get("events", ()), {**event, "epoch": partition["epoch"]}],
    }
    node.write(streams={**node.state.streams, address: {**stream, "partitions": partitions}})
    return {"address": address, "offset": offset}


def read(node: Node, request: Request, address: str, number: str) -> Table:
    if not number.isdecimal():
        raise Failure(400, "Invalid parameter partition")
    partition = _served_partition(node, address, int(number))
    events = [event for event in partition.get("events", ()) if event["lost"] == partition["lost"]]
    if node.switches.forgets_records:
        events = [event for event in events if event["epoch"] == partition["epoch"]]
    return {"events": [{"offset": event["offset"], "data": event["data"]} for event in events]}


def _served_partition(node: Node, address: str, number: int) -> Table:
    partitions = node.state.streams.get(address, {}).get("partitions", [])
    if number not in range(len(partitions)):
        raise Failure(404, "Stream not found")
    partition = partitions[number]
    if not partition["owner"] or partition["is_broken"]:
        raise Failure(503, f"Stream partition {address}[{number}] is not served")
    return partition
