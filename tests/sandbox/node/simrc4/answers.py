# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The form of requests and answers (docs/product.md 7)."""

from __future__ import annotations

import json
from http import HTTPStatus
from typing import Any
from urllib.parse import parse_qsl

from .http import Request, Response


class Failure(Exception):
    def __init__(self, status: int, detail: str):
        super().__init__(detail)
        self.status = status


def problem(status: int, detail: str, path: str) -> Response:
    body = {"type": "about:blank", "title": HTTPStatus(status).phrase, "status": status}
    body.update(detail=detail, instance=path, requestId="simulated")
    return Response(status, body, "application/problem+json")


def pruned(value: Any) -> Any:
    """A copy without the empty texts and lists that the product leaves out."""
    if isinstance(value, dict):
        return {k: pruned(v) for k, v in value.items() if v or v not in ("", [], {}, None)}
    return [pruned(item) for item in value] if isinstance(value, list) else value


def query(request: Request, name: str, default: str = "") -> str:
    return dict(parse_qsl(request.query)).get(name, default)


def number_in_query(request: Request, name: str, default: int) -> int:
    text = query(request, name, str(default))
    if not text.isdecimal():
        raise Failure(400, "Invalid parameter %s" % name)
    return int(text)


def body_of(request: Request, **required: Any) -> dict[str, Any]:
    """The JSON object of a request. ``required``: field -> its types."""
    try:
        body = json.loads(request.body)
    except ValueError:
        body = None
    if not isinstance(body, dict):
        raise Failure(400, "Invalid JSON")
    for name, kinds in required.items():
        if not isinstance(body.get(name), kinds) or body[name] == "":
            raise Failure(400, "Missing '%s' field" % name)
    return body
