# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks one member who has a seat, and how far the consumers of streams and topics have read."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator
from urllib.parse import quote

from ...api.client import Client, Endpoint
from ...api.management.views import FORMING, STATUS
from ...api.reading import MOST_NODES, NODE, WHOLE, Fields, below, fields, read
from ...archive.declarations import KEYSPACE, TOPIC
from ...archive.index import Cursor
from ...cluster.members.ids import name_in

CONSUMERS = "/api/v1/streams/declarative-consumers"
TOPICS = "/api/v1/topics"
DEAD_LETTERS = ".dlq"


def read_voters(client: Client, endpoint: Endpoint) -> list[str]:
    """Return the members with a seat, or none if this node is in no cluster."""
    node_id = read(client, endpoint, "/health/live", accept=(200, 503), retries=0).node("nodeId")
    voting = read(client, endpoint, below(STATUS, node_id)).inner("voterReconfiguration")
    voters = voting.entries("installedVoters", NODE, MOST_NODES)
    if voting.text("stage") == FORMING or node_id not in voters:
        return []
    return sorted(set(map(name_in, voters)))


def read_cursors(client: Client, endpoint: Endpoint, streams: Collection[str]) -> list[Cursor]:
    """Return what this member knows. Only the one that runs a consumer has its very last record."""
    cursors: list[Cursor] = []
    if any(not stream.startswith((KEYSPACE, TOPIC)) for stream in streams):
        for consumer in read(client, endpoint, CONSUMERS).objects("consumers"):
            cursors += _of_consumer(consumer)
    for stream in streams:
        if stream.startswith(TOPIC) and not stream.endswith(DEAD_LETTERS):
            cursors += _of_topic(client, endpoint, stream)
    return cursors


def _of_consumer(consumer: Fields) -> Iterator[Cursor]:
    stream, group = consumer.exact("stream"), consumer.exact("consumerGroup")
    for row in consumer.objects("assignedPartitions"):
        offset = row.whole("committedOffset") or 0
        yield Cursor(stream, row.need("partition", WHOLE), group, offset, time.time())


def _of_topic(client: Client, endpoint: Endpoint, stream: str) -> Iterator[Cursor]:
    address = "/".join(quote(part, safe="") for part in stream.removeprefix(TOPIC).split(":"))
    path = f"{TOPICS}/{address}/groups"
    answer = client.read(endpoint, path, accept=(200, 400, 404, 500), retries=0)
    if answer.status != 200:  # no slice has this topic now
        return
    for group in fields(answer, endpoint, path).objects("groups"):
        for row in group.objects("partitions"):
            offset = max(row.whole("committedCursor") or 0, row.whole("liveCursor") or 0)
            number = row.need("partition", WHOLE)
            yield Cursor(stream, number, group.exact("consumerGroup"), offset, time.time())
