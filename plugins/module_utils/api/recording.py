# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A client for scratch nodes on loopback, which notes what it exchanges with them."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping, Sequence
from http.client import HTTPException
from typing import Any

from ..basics.errors import Data
from .client import LONGEST_SENTENCE, MAX_ANSWER, Answer, Client
from .endpoints import Endpoint, EndpointTrouble
from .loopback import send
from .untrusted import parse_answer

LONGEST_ANSWER = 20_000  # bytes; of a longer one, only the beginning is noted


class RecordingClient(Client):
    """Of a request that is repeated with the same status, it keeps the last answer, and counts."""

    def __init__(self, endpoints: Sequence[Endpoint], api_key: str):
        super().__init__(endpoints, api_key)
        self._noted: dict[str, Data] = {}
        self._began = time.monotonic()

    def take_exchanges(self) -> list[Data]:
        """Those since the last call, in the order in which each was first seen."""
        noted, self._noted = self._noted, {}
        return list(noted.values())

    def probe(
        self,
        endpoint: Endpoint,
        method: str,
        path: str,
        body: Any = None,
        headers: Mapping[str, str] | None = None,
        most: int = MAX_ANSWER,
    ) -> Answer:
        request = {"node": endpoint.name, "method": method, "path": path, "body": body}
        sent = {**self._headers, **(headers or {})}
        if body is not None and not isinstance(body, (bytes, str)):
            body, sent["Content-Type"] = json.dumps(body), "application/json"
        content = body.encode() if isinstance(body, str) else body
        try:
            status, data = self.exchange(endpoint, method, path, content, sent, most)
        except (OSError, HTTPException) as error:
            self._note(request, None, repr(error))
            is_down = isinstance(error, (ConnectionError, HTTPException))
            text = "%s does not answer %s: %r" % (endpoint.name, path, error)
            raise EndpointTrouble("down" if is_down else "hanging", text) from None
        document, text = None, self.cleaner.text(data[:LONGEST_ANSWER].decode("utf-8", "replace"))
        try:
            document = parse_answer(data)
        except ValueError:
            self._note(request, status, text)
            return Answer(status, None, text[:LONGEST_SENTENCE], data)
        self._note(request, status, text if len(data) > LONGEST_ANSWER else document)
        return Answer(status, document, "", data, cleaner=self.cleaner)

    def exchange(
        self,
        endpoint: Endpoint,
        method: str,
        path: str,
        content: bytes | None,
        headers: Mapping[str, str],
        most: int,
    ) -> tuple[int, bytes]:
        return send(endpoint.url, self._timeouts[1], most, method, path, content, headers)

    def _note(self, request: Data, status: int | None, answer: Any) -> None:
        now = round(time.monotonic() - self._began, 1)
        first = {**request, "status": status, "first_at": now, "times": 0}
        noted = self._noted.setdefault(repr((request, status)), first)
        noted.update(answer=answer, last_at=now, times=noted["times"] + 1)
