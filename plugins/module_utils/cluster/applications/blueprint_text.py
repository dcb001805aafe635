# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes the text of a blueprint, and keeps its comments and all that the API does not show.

Python can read TOML, but not write it. So patterns find the places, and tomllib reads them.
What only looks like a key or a header, inside a string or a comment, is never touched.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from itertools import filterfalse, takewhile

from ...basics.errors import Data
from ...basics.names import as_node_writes
from ...basics.text_files import parse_toml

# A missing end is accepted, so that no part of a broken file is searched twice.
STRING_OR_COMMENT = "|".join(
    [
        r"#.*",
        r'"""(?:[^"\\]+|\\[\s\S]|"(?!""))*"{0,5}',
        r"'''(?:[^']+|'(?!''))*'{0,5}",
        r'"(?:[^"\\\n]+|\\.)*"?',
        r"'[^'\n]*'?",
    ]
)
TOKEN = re.compile(STRING_OR_COMMENT + r"|[\[\]{}\n]")
NESTING = {"[": 1, "{": 1, "]": -1, "}": -1}
KEY = re.compile(r"""[ \t]*(["']?)([\w-]+)\1[ \t]*=""")
SLICES_HEADER = re.compile(r"""[ \t]*\[\[[ \t]*(["']?)slices\1[ \t]*\]\]""")
# The key of a statement at the top of the file -> the key whose values are coordinates in it.
AT_THE_TOP = {"id": "id", "slices": "artifact"}
ASSIGNMENT = re.compile(
    r"""(?P<start>(?<![\w.-])(["']?)(?P<key>id|artifact)\2[ \t]*=[ \t]*"""
    r"""(?P<quote>"{3}|'{3}|["']))(?P<name>[^"'\s\\]+)(?P=quote)|""" + STRING_OR_COMMENT
)
# Tells a minAvailable of the collection from the user's. As a comment, it goes wherever the file
# goes: into the cluster's note, a rollback and a saved state.
DEFAULT_NOTE = "# pragmatica.aether has set minAvailable. Its default was "
# Keeps the user's count, while the file has another one.
COUNT_NOTE = "# pragmatica.aether has set instances. The file had "
NOTED = {
    note: re.compile(rf"{re.escape(note)}([1-9]\d{{0,5}})\n") for note in (DEFAULT_NOTE, COUNT_NOTE)
}


def normalized(text: str) -> str:
    """Write the id and the artifacts as a node does."""
    return _with_names(text, lambda _key, name: as_node_writes(name))


def without_version(text: str) -> str:
    """Drop the line ``version`` at the top of the file.

    The Maven plugin of Aether 1.0.0-rc4 writes it. No node reads it, and later ones refuse it.
    """
    statements = list(_statements(text))
    at_the_top = list(takewhile(lambda statement: not _is_header(statement), statements))
    kept = [statement for statement in at_the_top if _key_of(statement) != "version"]
    return "".join([*kept, *statements[len(at_the_top) :]])


def renamed_in(text: str, key: str, new_names: Mapping[str, str]) -> str:
    """Replace the blueprint's ``id``, or the ``artifact`` of its slices."""
    return _with_names(text, lambda own, name: new_names.get(name, name) if own == key else name)


def _with_names(text: str, new_name: Callable[[str, str], str]) -> str:
    """Replace the id and each artifact by ``new_name(key, name)``."""

    def renamed(key: str | None, found: re.Match[str]) -> str:
        if key is None or found["key"] != key:
            return found[0]
        return found["start"] + new_name(key, found["name"]) + found["quote"]

    changed = []
    keys = AT_THE_TOP
    for statement in _statements(text):
        if _is_header(statement):
            keys = {"artifact": "artifact"} if SLICES_HEADER.match(statement) else {}
        key = keys.get(_key_of(statement))
        changed.append(ASSIGNMENT.sub(partial(renamed, key), statement))
    return "".join(changed)


def with_numbers(text: str, key: str, number_for: Callable[[Data], int | None]) -> str:
    """Set ``key`` in each ``[[slices]]`` table for whose values ``number_for`` gives a number."""
    changed = []
    for table, entry in _tables(text):
        number = None if entry is None else number_for(entry)
        if number is None:
            changed.append(table)
        else:
            header, *body = _statements(table)
            previous = "".join(line for line in body if _key_of(line) == key)
            comment = "".join(re.findall(r"[ \t]*#.*", previous))
            changed += [header.rstrip("\n"), f"\n{key} = {number}{comment}\n"]
            changed += [line for line in body if _key_of(line) != key]
    return "".join(changed)


def with_notes(text: str, note: str, numbers: Mapping[str, int]) -> str:
    """Give these slices one of the comments in NOTED, with their number. 0 removes it."""
    changed = []
    for table, entry in _tables(text):
        artifact = "" if entry is None else entry["artifact"]
        if artifact in numbers:
            header, *body = _statements(table)
            comment = f"{note}{numbers[artifact]}\n" if numbers[artifact] else ""
            changed += [header.rstrip("\n"), f"\n{comment}"]
            changed += filterfalse(NOTED[note].match, body)
        else:
            changed.append(table)
    return "".join(changed)


def with_lines(text: str, lines: str, needs_them: Callable[[Data], bool]) -> str:
    """Put ``lines`` first in each ``[[slices]]`` table for whose values ``needs_them`` is true."""
    changed = []
    for table, entry in _tables(text):
        if entry is not None and needs_them(entry):
            header, *body = _statements(table)
            changed += [header.rstrip("\n"), "\n", lines, *body]
        else:
            changed.append(table)
    return "".join(changed)


def has_inline_slices(text: str) -> bool:
    """Tell whether the slices stand in ``slices = [...]`` instead of ``[[slices]]`` tables."""
    at_the_top = takewhile(lambda statement: not _is_header(statement), _statements(text))
    return "slices" in map(_key_of, at_the_top)


def noted_numbers(text: str, note: str) -> dict[str, int]:
    """Read the number of each slice that has this one of the comments in NOTED."""
    numbers: dict[str, int] = {}
    for table, entry in _tables(text):
        for statement in _statements(table):
            if entry is not None and (comment := NOTED[note].match(statement)):
                numbers.setdefault(str(entry.get("artifact")), int(comment[1]))
    return numbers


def _tables(text: str) -> Iterator[tuple[str, Data | None]]:
    """Yield the text of each table, and its values if it is a valid ``[[slices]]`` table."""
    tables: list[list[str]] = [[]]
    for statement in _statements(text):
        if _is_header(statement):
            tables.append([])
        tables[-1].append(statement)
    for table in map("".join, tables):
        try:
            slices = parse_toml(table).get("slices", ())
        except ValueError:
            slices = ()
        is_slice = table.lstrip().startswith("[[") and isinstance(slices, list)
        yield table, slices[0] if is_slice else None


def _statements(text: str) -> Iterator[str]:
    """Split a text into its lines. Those of one string or array stay together."""
    start = depth = 0
    for token in TOKEN.finditer(text):
        depth += NESTING.get(token[0], 0)
        if token[0] == "\n" and depth <= 0:
            yield text[start : token.end()]
            start = token.end()
    yield text[start:]


def _is_header(statement: str) -> bool:
    return statement.lstrip().startswith("[")


def _key_of(statement: str) -> str:
    found = KEY.match(statement)
    return found[2] if found else ""
