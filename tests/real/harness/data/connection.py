# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requests to one member, beside the load balancer. Nothing is tried twice."""

from __future__ import annotations

import http.client
import json

from ..access import UNVERIFIED
from ..applications import TIMEOUT, Answer
from ..bed import Bed
from ..proxy import APPLICATION_PORT

PAGE = 5000  # records


class Connection:
    """Serves one thread. It stays open, because handshakes would take the nodes' processor time."""

    def __init__(self, bed: Bed, host: str) -> None:
        self.host = host
        self._https = http.client.HTTPSConnection(
            bed.pool.ip(host), APPLICATION_PORT, timeout=TIMEOUT, context=UNVERIFIED
        )

    def post(self, path: str, body: dict) -> Answer:
        headers = {"Content-Type": "application/json"}
        try:
            self._https.request("POST", f"/api/{path}", json.dumps(body).encode(), headers)
            answer = self._https.getresponse()
            return Answer(answer.status, answer.read().decode(errors="replace"), self.host)
        except (OSError, http.client.HTTPException) as error:
            self.close()
            return Answer(0, repr(error), self.host)

    def read_records(self, offset: int) -> tuple[dict[int, str], Answer]:
        """Return the payloads from this offset on, by their offsets, and the last answer."""
        payloads: dict[int, str] = {}
        while True:
            answer = self.post("stream/read", {"fromOffset": offset, "maxEvents": PAGE})
            events = answer.fields.get("events", [])
            payloads.update({event["offset"]: event["payload"] for event in events})
            if not events or events[-1]["offset"] < offset:
                return payloads, answer
            offset = events[-1]["offset"] + 1

    def close(self) -> None:
        self._https.close()
