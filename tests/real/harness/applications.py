# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requests of the makers' four test applications. Their routes are public."""

from __future__ import annotations

import http.client
import json
from dataclasses import dataclass

from balancer import SERVER_HEADER

from .access import UNVERIFIED

TIMEOUT = 10
KINDS = {
    "test-echo": "requests",
    "test-entity": "entities",
    "test-stream": "records",
    "test-durable-topic": "messages",
}


@dataclass(frozen=True)
class Answer:
    status: int  # 0 without an answer
    text: str
    host: str = "-"

    @property
    def fields(self) -> dict:
        try:
            return json.loads(self.text) if self.status == 200 else {}
        except ValueError:
            return {}

    def __str__(self) -> str:
        return f"{self.host} {self.status} {' '.join(self.text.split())[:300]}"


def call(address: str, path: str, body: dict | None = None, has_tls: bool = False) -> Answer:
    """GET, or POST if there is a body. Nothing is tried twice."""
    connection = http.client.HTTPConnection(address, timeout=TIMEOUT)
    if has_tls:
        connection = http.client.HTTPSConnection(address, timeout=TIMEOUT, context=UNVERIFIED)
    headers = {"Content-Type": "application/json"}
    try:
        if body is None:
            connection.request("GET", path, headers=headers)
        else:
            connection.request("POST", path, json.dumps(body), headers)
        answer = connection.getresponse()
        text = answer.read().decode(errors="replace")
        return Answer(answer.status, text, answer.getheader(SERVER_HEADER, "-"))
    except (OSError, http.client.HTTPException) as error:
        return Answer(0, repr(error))
    finally:
        connection.close()


def send(address: str, kind: str, number: int) -> tuple[bool, Answer]:
    """Send one request or write, and tell whether it was acknowledged."""
    if kind == "entities":
        entity = {"orderId": f"k{number}", "status": "new", "amount": number}
        answer = call(address, "/api/entity/create", entity)
        return answer.fields.get("outcome") == "created", answer
    if kind == "records":
        answer = call(address, "/api/stream/publish", {"payload": str(number)})
    elif kind == "messages":
        order = {"orderId": f"order-{number}.", "sequence": number}
        answer = call(address, "/api/durable-topic/publish-order", order)
    else:
        answer = call(address, "/api/echo/health")
    return answer.status == 200, answer


def read_deliveries(address: str) -> set[int]:
    """The messages that the instance at this address has got. It forgets them when it ends."""
    answer = call(address, "/api/durable-topic/order-status", {}, has_tls=True)
    orders = answer.fields.get("orders", [])
    return {order["sequence"] for order in orders}
