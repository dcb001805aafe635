# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The answers about streams and their copies, and the requests with which a test changes them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from . import copies
from .answers import Failure, body_of
from .http import Request
from .state import Table

if TYPE_CHECKING:
    from .node import Node

PROMOTION = 1.0  # seconds from the first question to a new owner until it serves
RING_BYTES = 2**20
MOST_BYTES = 2**27
MOST_PARTITIONS = 1024
SLOTS_PER_MEMBER = 300
# A log that is open although the owner does not list it; one that a failed write has closed; and
# one whose records are all deleted for their age.
LOG_FAULTS = ("leftover", "stopped", "old")


def ownership(node: Node, request: Request) -> Table:
    entries = []
    for name, stream in node.state.streams.items():
        for number, partition in enumerate(stream["partitions"]):
            epoch = {"incarnation": 0, "rabiaTerm": 1, "localCounter": partition["epoch"]}
            entry = {"identity": f"{name}:{number}", "owner": partition["owner"]}
            entries.append({**entry, "epoch": epoch, "highWater": epoch, "fenced": False})
    owned = sorted((entry for entry in entries if entry["owner"]), key=lambda e: e["identity"])
    return {"domain": "stream", "entries": owned, "completeClusterView": True}


def hydration(node: Node, request: Request) -> Table:
    streams = [_hydration_of(node, name) for name in sorted(node.state.streams)]
    slots = sum(stream["partitionsDeclared"] for stream in streams) * copies.COPIES
    guard = SLOTS_PER_MEMBER * len(node.state.voters)
    return {
        "totalAllocatedBytes": sum(stream["floorBytesAllocated"] for stream in streams),
        "maxTotalBytes": MOST_BYTES,
        "overBudget": False,
        "deferredPartitions": 0,
        "perStreamCeiling": MOST_PARTITIONS,
        "clusterAggregateGuard": guard,
        "currentAggregatePartitionSlots": slots,
        "aggregateHeadroom": guard - slots,
        "configOverCeilingStreams": 0,
        "releaseCandidates": 0,
        "releasedPartitionsSinceBoot": 0,
        "materializeQueueDepth": 0,
        "streams": streams,
    }


def _hydration_of(node: Node, name: str) -> Table:
    partitions = node.state.streams[name]["partitions"]
    held = sum(node.id in partition["copies"] for partition in partitions)
    owned = sum(node.id == partition["owner"] for partition in partitions)
    return {
        "stream": name,
        "partitionsDeclared": len(partitions),
        "ringsMaterialized": held,
        "partitionsDeferred": 0,
        "floorBytesAllocated": held * RING_BYTES,
        "overCeiling": False,
        "ownerPartitions": owned,
        "replicaPartitions": held - owned,
        "nonePartitions": len(partitions) - held,
    }


def retention(node: Node, request: Request) -> Table:
    """Return the logs that this node has opened."""
    rows = []
    for name, stream in sorted(node.state.streams.items()):
        for number, partition in enumerate(stream["partitions"]):
            faults = [
                each[3] for each in node.state.log_faults if each[:3] == [name, number, node.id]
            ]
            copy = partition["copies"].get(node.id)
            if copy or "leftover" in faults:
                head = copies.head(node, name, partition)
                last = copies.confirmed_offset(copy, head) if copy else -1
                wal = {"lastOffset": last, "failStopped": "stopped" in faults}
                deleted = last if "old" in faults else -1
                rows.append(dict(stream=name, partition=number, wal=wal, reclaimedThrough=deleted))
    return {"partitions": rows}


def replicas(node: Node, request: Request, name: str, number: str) -> Table:
    """Return this node's view of a partition. Only the owner knows how far the others are."""
    if not number.isdecimal():
        raise Failure(400, "Invalid parameter partition")
    partitions = node.state.streams.get(name, {}).get("partitions", [])
    answer: Table = {"stream": name, "partition": int(number)}
    if int(number) >= len(partitions):
        return dict(answer, servedByOwner=False, ownerHeadOffset=0, earliestRetainedOffset=-1)
    partition = partitions[int(number)]
    head = copies.head(node, name, partition)
    own_copy = partition["copies"].get(node.id)
    own_offset = copies.confirmed_offset(own_copy, head) if own_copy else -1
    return dict(
        answer,
        hrwOwner=partition["owner"],
        servedByOwner=_is_served(node, name, int(number), partition),
        ownerHeadOffset=own_offset + 1,
        earliestRetainedOffset=min(0, own_offset),
        replicas=[_replica(node, partition, peer, head) for peer in sorted(partition["copies"])],
    )


def _replica(node: Node, partition: Table, peer: str, head: int) -> Table:
    copy = partition["copies"][peer]
    is_known = node.id in (peer, partition["owner"])
    is_caught_up = peer == node.id or (is_known and copy["ready_at"] is None)
    return {
        "nodeId": peer,
        "state": "CAUGHT_UP" if is_caught_up else "SYNCING",
        "confirmedOffset": copies.confirmed_offset(copy, head) if is_known else -1,
        "isHrwOwner": peer == partition["owner"],
    }


def _is_served(node: Node, name: str, number: int, partition: Table) -> bool:
    """Tell whether this node serves as the owner. A write or a first question promotes it."""
    if partition["owner"] != node.id or partition["is_broken"]:
        return False
    if copies.head(node, name, partition) > partition["taken_at"]:
        return True
    first_asked = node.first_asked.setdefault((name, number, partition["epoch"]), node.now)
    return node.now >= first_asked + PROMOTION


# --- for tests, below /sim/streams


def truth(node: Node, request: Request) -> Table:
    """Return the owner, the copies, the damage and the records of each partition, by stream."""
    return {
        name: [_truth_of(node, name, *numbered) for numbered in enumerate(stream["partitions"])]
        for name, stream in node.state.streams.items()
    }


def _truth_of(node: Node, name: str, number: int, partition: Table) -> Table:
    head = copies.head(node, name, partition)
    holders = sorted(partition["copies"])
    return {
        "owner": partition["owner"],
        "copies": [peer for peer in holders if partition["copies"][peer]["ready_at"] is None],
        "damaged": [peer for peer in holders if copies.is_damaged(node, name, number, peer)],
        "records": head,
        "lost": partition["lost"] + (head if partition["is_broken"] else 0),
    }


def declare(node: Node, request: Request) -> Table:
    body = body_of(request, stream=str, partitions=int)
    if body["stream"] in node.state.streams:
        raise Failure(409, f"The stream {body['stream']} exists.")
    stream = copies.new_stream(node, body["partitions"], float(body.get("rate", 0)))
    node.write(streams={**node.state.streams, body["stream"]: stream})
    return {"success": True}


def write(node: Node, request: Request) -> Table:
    """Add records to each partition of a stream."""
    body = body_of(request, stream=str, records=int)
    stream = _stream(node, body["stream"])
    partitions = [
        {**partition, "written": partition["written"] + body["records"]}
        for partition in stream["partitions"]
    ]
    node.write(streams={**node.state.streams, body["stream"]: {**stream, "partitions": partitions}})
    return {"success": True}


def damage(node: Node, request: Request) -> Table:
    """Damage the copy that an id has or will get. Without an id, take one beside the owner."""
    body = body_of(request, stream=str)
    number = body.get("partition", 0)
    partitions = _stream(node, body["stream"])["partitions"]
    if number not in range(len(partitions)):
        raise Failure(404, f"The stream has no partition {number}.")
    owner = partitions[number]["owner"]
    peer = body.get("node") or max(set(partitions[number]["copies"]) - {owner}, default=owner)
    if peer == owner:
        raise Failure(409, f"{peer} owns the partition. Only a replica can be damaged.")
    node.write(damaged=[*node.state.damaged, [body["stream"], number, peer]])
    return {"node": peer}


def log_fault(node: Node, request: Request) -> Table:
    """Give one process's log of a partition a fault, which lasts as long as that process."""
    body = body_of(request, stream=str, node=str, fault=str)
    if body["fault"] not in LOG_FAULTS:
        raise Failure(400, f"The faults are {', '.join(LOG_FAULTS)}.")
    entry = [body["stream"], body.get("partition", 0), body["node"], body["fault"]]
    node.write(log_faults=[*node.state.log_faults, entry])
    return {"success": True}


def _stream(node: Node, name: str) -> Table:
    if name not in node.state.streams:
        raise Failure(404, f"There is no stream {name}.")
    return node.state.streams[name]
