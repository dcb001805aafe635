# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parses an answer within limits, and cleans text on its way to a person.

A member may be broken or hostile (docs/security.md). But its values are also saved and restored,
so data is never cleaned. Only what goes to a screen, a log or a report is.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterable, Mapping
from typing import Any, Callable

from .admin_key import admin_key, viewer_key

HIDDEN = "********"
SHORTEST = 8  # a shorter secret may be part of a name
DEEPEST = 20  # lists and maps in each other
MOST_VALUES = 200_000
STRING = re.compile(rb'"[^"\\]*(?:\\.[^"\\]*)*"?', re.S)
OTHER = "\N{REPLACEMENT CHARACTER}"
# What moves a terminal's cursor or reverses its text, except tabs and line feeds.
CONTROLS = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]")
HALF_CHARACTER = re.compile(r"[\ud800-\udfff]")


def parse_answer(data: bytes) -> Any:
    """Return the JSON document as it is. Raises ValueError where none is worth reading."""
    # The first count is quicker, but includes the text of strings.
    if _separators(data) > MOST_VALUES and _separators(STRING.sub(b"", data)) > MOST_VALUES:
        raise ValueError("too many values")
    # Not strict: Aether leaves most control characters unescaped (docs/product.md 7).
    reader = json.JSONDecoder(
        parse_int=_number, parse_float=_number, parse_constant=_number, strict=False
    )
    try:
        return _with_texts(reader.decode(data.decode("utf-8")), _encodable)
    except RecursionError:
        raise ValueError("nested too deeply") from None


def _separators(data: bytes) -> int:
    return sum(map(data.count, (b",", b"[", b"{")))


def printable(text: str) -> str:
    """Put the text on one line without control characters. A line break could forge a line."""
    if text.isprintable():
        return text
    return "".join(c if c.isprintable() else " " if c.isspace() else OTHER for c in text)


def without_controls(text: str) -> str:
    """Replace what could control a terminal. A message keeps its lines, and a path its letters."""
    return CONTROLS.sub(lambda found: printable(found[0]), text)


class Cleaner:
    """Removes ``secrets`` and control characters from what people read."""

    def __init__(self, secrets: Iterable[str] = ()):
        self._secrets = sorted((s for s in secrets if len(s) >= SHORTEST), key=len, reverse=True)

    @classmethod
    def of_connection(cls, options: Mapping[str, Any]) -> Cleaner:
        """Make one for the secrets that a member knows, from the options of a connection."""
        names = ("cluster_secret", "previous_cluster_secret")
        secrets = [options[name] for name in names if options.get(name)]
        keys = [*map(admin_key, secrets), *map(viewer_key, secrets)]
        return cls([options.get("api_key") or "", *secrets, *keys])

    def text(self, text: str) -> str:
        """Return one printable line without secrets."""
        return printable(self.without_secrets(text))

    def document(self, value: Any) -> Any:
        """Return a part of an answer with each string and name in it cleaned."""
        return _with_texts(value, self.text)

    def without_secrets(self, text: str) -> str:
        for secret in self._secrets:
            text = text.replace(secret, HIDDEN)
        return text


def _with_texts(value: Any, convert: Callable[[str], str], depth: int = DEEPEST) -> Any:
    if isinstance(value, str):
        return convert(value)
    if not isinstance(value, (dict, list)):
        return value
    if not depth:
        raise ValueError("nested too deeply")
    if isinstance(value, list):
        return [_with_texts(entry, convert, depth - 1) for entry in value]
    return {convert(key): _with_texts(entry, convert, depth - 1) for key, entry in value.items()}


def _encodable(text: str) -> str:
    """Replace halves of characters. They are no text, and no file or URL could hold them."""
    return text if text.isascii() else HALF_CHARACTER.sub(OTHER, text)


def _number(text: str) -> float:
    """Never NaN, and none without an end."""
    number = float(text)
    if not math.isfinite(number):
        raise ValueError("%s is no number" % text)
    return int(text) if text.lstrip("-").isdigit() else number
