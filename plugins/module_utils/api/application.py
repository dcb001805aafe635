# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the application on every member again and again, as its users would.

Only this shows whether a version works: to the product, a slice that answers every request with an
error is healthy (docs/product.md 9).
"""

from __future__ import annotations

import re
import threading
import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, TypeVar

from ..basics.errors import AetherError
from ..basics.option_names import named
from ..cluster.applications.answers import Answered
from .client import Answer, Client, Endpoint, EndpointTrouble, NoConnection
from .redaction import query_secrets, quoted_forms, scrubbed, without_credentials, without_query
from .untrusted import Cleaner

Self = TypeVar("Self", bound="Requests")
PAUSE = 0.25  # seconds between two requests to one member
UNANSWERED = ("hanging", "down")  # kinds of trouble that clients have, too
PATH = re.compile(r"/[!-~]*")
HEADER_NAME, HEADER_VALUE = re.compile(r"[\w!#$%&'*+.^`|~-]+", re.ASCII), re.compile(r"[\t -~]*")


def why_no_path(path: str | None) -> str:
    """Say why no request can be made of a check_path. Empty if one can, and without a path."""
    if not path or PATH.fullmatch(path):
        return ""
    whole = without_credentials(path)  # first, because a URL's password may have a ? in it
    shown = without_query(whole)
    shown += "" if shown == whole else "?..."
    return f"{named('aether_check_path')} is {shown!r}. Give only the path, such as /notes/count."


def checked_headers(path: str, headers: Mapping[Any, Any]) -> dict[str, str]:
    """The headers as text. Raises AetherError (``bad_input``) if no request can be made of both."""
    if message := why_no_path(path):
        raise AetherError("bad_input", message)
    found = {}
    for name, value in headers.items():
        written = str(value).lower() if isinstance(value, bool) else str(value).strip()
        is_plain = isinstance(value, (str, int, float)) and HEADER_VALUE.fullmatch(written)
        if not (is_plain and HEADER_NAME.fullmatch(str(name))):
            text = (
                "The header %r of %s cannot be sent. Give a name without spaces, and a"
                " number or one line of ASCII text."
            )
            raise AetherError("bad_input", text % (name, named("aether_check_headers")))
        found[str(name)] = written
    return found


class Requests:
    """Sends requests in the background while a ``with`` block runs.

    ``endpoints``: the application's port of each member. The attribute ``path`` is for messages:
    it lacks the query, which may have a token.
    """

    def __init__(
        self, client: Client, endpoints: Sequence[Endpoint], path: str, headers: Mapping[str, Any]
    ):
        self._client = client
        self._target = path
        self._headers = checked_headers(path, headers)
        self.path = without_query(path)
        self.members = [endpoint.name or endpoint.url for endpoint in endpoints]
        self._answers: list[Answered] = []
        self._end = threading.Event()
        self._threads = [
            threading.Thread(target=self._ask, args=(endpoint,), daemon=True)
            for endpoint in endpoints
        ]

    def __enter__(self: Self) -> Self:
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *unused: object) -> None:
        self._end.set()
        for thread in self._threads:
            thread.join()

    def between(self, start: float, end: float = float("inf")) -> list[Answered]:
        """The answers to requests that were sent in this time, by time.monotonic()."""
        return [answer for answer in list(self._answers) if start <= answer.at < end]

    def _ask(self, endpoint: Endpoint) -> None:
        while not self._end.is_set():
            self._answers.append(ask_once(self._client, endpoint, self._target, self._headers))
            self._end.wait(PAUSE)


def ask_once(client: Client, endpoint: Endpoint, path: str, headers: Mapping[str, str]) -> Answered:
    """Send one request to the application's port of a member."""
    at = time.monotonic()
    status = 0
    trouble = None
    try:
        answer = client.probe(endpoint, "GET", path, headers=headers)
        status = answer.status
        problem = "" if status < 400 else _problem(answer)
        is_conclusive = True
    except EndpointTrouble as error:
        shown = _without_secrets(error.trouble.problem, path, headers)
        trouble = replace(error.trouble, problem=shown)
        problem = trouble.text
        is_conclusive = trouble.kind in UNANSWERED and not isinstance(error, NoConnection)
    except Exception as error:  # else the thread ends unseen; the text may have a header
        problem = f"nothing, as the request ends with {type(error).__name__}"
        is_conclusive = False
    seconds = time.monotonic() - at
    problem = _without_secrets(problem, path, headers)
    member = endpoint.name or endpoint.url
    return Answered(at, member, seconds, problem, is_conclusive, status, trouble)


def ask_each_once(
    client: Client, endpoints: Sequence[Endpoint], path: str, headers: Mapping[str, str]
) -> list[Answered]:
    """Send one request to each member, all at the same time."""
    return client.ask_all(lambda endpoint: ask_once(client, endpoint, path, headers), endpoints)


def _without_secrets(problem: str, path: str, headers: Mapping[str, str]) -> str:
    """An application may quote the token that it refuses, without the word Bearer."""
    words = [word for value in headers.values() for word in value.split()]
    problem = scrubbed(problem.replace(path, without_query(path)), query_secrets(path))
    return Cleaner(quoted_forms(words)).text(problem)


def _problem(answer: Answer) -> str:
    """The status and the reason, in the form in which the product answers errors."""
    reason = answer.get("detail") or answer.get("title") or answer.error
    return " ".join(("%d %s" % (answer.status, reason)).split())
