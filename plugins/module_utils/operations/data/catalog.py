# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Enters the streams that were created through the API into the catalog of a new cluster.

No backup has the catalog. Without its entry, a stream is not listed, and has no ``/events``.
"""

from __future__ import annotations

from collections.abc import Iterable
from urllib.parse import quote

from ...api.client import Client, Endpoint
from ...archive.declarations import KEYSPACE, TOPIC, Declaration
from .copy_reading import STREAMS

# Only its retention tells such a stream from that of a slice, which a deployment enters.
RETENTION_OF_API = 10_000, 4 * 2**20, 3_600_000  # records, bytes, milliseconds


def enter_streams(client: Client, endpoint: Endpoint, streams: Iterable[Declaration]) -> None:
    """Create each of them again, which keeps its records. Raises EndpointTrouble."""
    for stream in filter(_is_of_api, streams):
        path = "/".join([STREAMS, *(quote(part, safe="") for part in stream.name.split(":"))])
        body = {"partitions": stream.partitions}
        client.write(endpoint, "POST", path, body, took_effect=lambda: False)


def _is_of_api(stream: Declaration) -> bool:
    retention = stream.most_records, stream.most_bytes, stream.most_milliseconds
    return retention == RETENTION_OF_API and not stream.name.startswith((KEYSPACE, TOPIC))
