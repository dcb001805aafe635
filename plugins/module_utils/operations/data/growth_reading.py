# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads how much a node has put into the DHT, and how much room it has left."""

from __future__ import annotations

import time

from ...api.client import Client, Endpoint
from ...api.management.api import API
from ...api.reading import read
from ...cluster.load.growth import Reading

STORAGE = "/api/v1/storage"
DHT_KEYS = "/api/v1/dht/replication-map?limit=1"


def read_growth(client: Client, endpoint: Endpoint) -> Reading | None:
    """Return None if the JVM does not show its heap. Raises EndpointTrouble."""
    written = sum(
        tier.whole("usedBytes") or 0
        for instance in read(client, endpoint, STORAGE).objects("instances")
        for tier in instance.objects("tiers")
        if (instance.text("name"), tier.text("level")) == ("streams", "LOCAL_DISK")
    )
    keys = read(client, endpoint, DHT_KEYS).whole("totalKeys") or 0
    live_heap = API.read_counters(client, endpoint).live_heap
    max_heap = API.read_load(client, endpoint)["heap_max"]
    if not (live_heap and max_heap):
        return None
    return Reading(time.monotonic(), written, keys, live_heap, max_heap)
