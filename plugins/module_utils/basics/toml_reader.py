# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads TOML on Python 3.9 and 3.10, which lack tomllib, with the same two names.

It gives the same values, except that dates and times stay text. It accepts a few documents that
tomllib refuses, such as one that adds to an inline table.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from .errors import Data

SPACE = r"[ \t]*"
BLANK = r"(?:[ \t\n]|#[^\n]*)*"  # with comments and line ends
LINE_END = r"[ \t]*(?:#[^\n]*)?(?:\n|\Z)"
BARE_KEY = r"[A-Za-z0-9_-]+"
# A string of several lines may end with up to two quotes of its own.
LONG_STRING = r'''"""\n?((?:[^\\]|\\.)*?"{0,2})"""|\'\'\'\n?(.*?'{0,2})\'\'\''''
STRING = r""""((?:[^"\\\n]|\\[^\n])*)"|'([^'\n]*)\'"""
ESCAPE = re.compile(r"\\(?:([ \t]*\n[ \t\n]*)|(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})|.)")
ESCAPED = dict(zip('btnfre"\\', '\b\t\n\f\r\x1b"\\'))
TIME = r"\d\d:\d\d(?::\d\d(?:\.\d+)?)?"
MOMENT = rf"\d{{4}}-\d\d-\d\d(?:[Tt ]{TIME}(?:[Zz]|[+-]\d\d:\d\d)?)?|{TIME}"
DIGITS = r"\d(?:_?\d)*"
DECIMAL = r"[+-]?(?:0|[1-9](?:_?\d)*)"
EXPONENT = rf"[eE][+-]?{DIGITS}"
FLOAT = rf"{DECIMAL}(?:\.{DIGITS}(?:{EXPONENT})?|{EXPONENT})|[+-]?(?:inf|nan)"
INTEGER = rf"0x[0-9a-fA-F_]+|0o[0-7_]+|0b[01_]+|{DECIMAL}"


class TOMLDecodeError(ValueError):
    """The text is no TOML."""


def loads(text: str) -> Data:
    """Raises TOMLDecodeError."""
    reader = _Reader(text.replace("\r\n", "\n"))
    try:
        return reader.document()
    except (ValueError, OverflowError) as error:
        line = reader.text.count("\n", 0, reader.position) + 1
        raise TOMLDecodeError(f"{error} (at line {line})") from None


class _Reader:
    """Each method consumes what it is named after, or raises ValueError."""

    def __init__(self, text: str):
        self.text = text
        self.position = 0
        self._declared: set[int] = set()  # ids of the tables that had a header

    def document(self) -> Data:
        root: Data = {}
        table = root
        while self._take(BLANK) and self.position < len(self.text):
            if self._take(r"\[\["):
                table = self._array_header(root)
            elif self._take(r"\["):
                table = self._header(root)
            else:
                self._pair(table)
            self._expect(LINE_END, "the end of the line")
        return root

    def _take(self, pattern: str) -> re.Match[str] | None:
        match = re.compile(pattern, re.ASCII | re.DOTALL).match(self.text, self.position)
        if match:
            self.position = match.end()
        return match

    def _expect(self, pattern: str, what: str) -> str:
        match = self._take(pattern)
        if not match:
            raise ValueError(f"Expected {what}")
        return match[0]

    def _header(self, root: Data) -> Data:
        parent, name = self._key(root)
        self._expect(r"\]", "']'")
        table = parent.setdefault(name, {})
        if not isinstance(table, dict) or id(table) in self._declared:
            raise ValueError(f"Cannot declare {name} twice")
        self._declared.add(id(table))
        return table

    def _array_header(self, root: Data) -> Data:
        parent, name = self._key(root)
        self._expect(r"\]\]", "']]'")
        tables = parent.setdefault(name, [])
        if not isinstance(tables, list):
            raise ValueError(f"Cannot declare {name} twice")
        table: Data = {}
        tables.append(table)
        return table

    def _pair(self, table: Data) -> None:
        parent, name = self._key(table)
        self._expect("=" + SPACE, "'=' after a key")
        if name in parent:
            raise ValueError(f"Cannot declare {name} twice")
        parent[name] = self._value()

    def _key(self, table: Data) -> tuple[Data, str]:
        """Return the table that a dotted key leads to, and its last name."""
        while True:
            self._take(SPACE)
            quoted = self._take(STRING)
            name = _string(quoted) if quoted else self._expect(BARE_KEY, "a key")
            self._take(SPACE)
            if not self._take(r"\."):
                return table, name
            inner = table.setdefault(name, {})
            table = inner[-1] if isinstance(inner, list) and inner else inner
            if not isinstance(table, dict):
                raise ValueError(f"{name} is no table")

    def _value(self) -> Any:
        if match := self._take(LONG_STRING) or self._take(STRING):
            return _string(match)
        if self._take(r"\["):
            return [self._value() for _item in self._items("]")]
        if self._take(r"\{"):
            table: Data = {}
            for _item in self._items("}"):
                self._pair(table)
            return table
        if match := self._take("true|false"):
            return match[0] == "true"
        if match := self._take(MOMENT):
            return match[0]
        if match := self._take(FLOAT):
            return float(match[0])
        return int(self._expect(INTEGER, "a value"), 0)

    def _items(self, bracket: str) -> Iterator[None]:
        """Stop before each item, which the caller consumes, until the closing bracket."""
        closing = re.escape(bracket)
        while self._take(BLANK) and not self._take(closing):
            yield
            self._take(BLANK)
            self._expect(f",|(?={closing})", f"',' or '{bracket}'")


def _string(match: re.Match[str]) -> str:
    basic, literal = match.groups()
    return literal if basic is None else ESCAPE.sub(_unescaped, basic)


def _unescaped(escape: re.Match[str]) -> str:
    line_end, number = escape.groups()
    if line_end:
        return ""
    if number:
        return chr(int(number[1:], 16))
    if escape[0][1] not in ESCAPED:
        raise ValueError("Unknown escape in a string")
    return ESCAPED[escape[0][1]]
