# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes the text of a blueprint, and keeps its comments and all that the API does not show.

Python can read TOML, but not write it. So patterns find the places, and tomllib reads them.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress

from ..basics.errors import Data
from ..basics.names import as_node_writes
from ..basics.text_files import toml

COORDINATES = re.compile(r"""(\b(?:id|artifact)\s*=\s*["'])([^"'\s]+)""")
BEFORE_HEADER = re.compile(r"(?m)^(?=[ \t]*\[)")
# Tells a minAvailable of the collection from the user's. As a comment, it goes wherever the file
# goes: into the cluster's note, a rollback and a saved state.
DEFAULT_NOTE = "# pragmatica.aether has set minAvailable. Its default was "
NOTED_DEFAULT = re.compile(rf"(?m)^{re.escape(DEFAULT_NOTE)}([1-9]\d{{0,5}})\n")
# Versions up to 0.11 wrote these lines with a new count, whoever had chosen the minimum.
UNNOTED = re.compile(r"[^\n]*\nminAvailable = (\d{1,6})\ninstances = (\d{1,6})\n")
MAVENS_MINIMUM = 2  # Aether's Maven plugin writes three instances


def normalized(text: str) -> str:
    """Write the id and the artifacts as a node does."""
    return COORDINATES.sub(lambda found: found[1] + as_node_writes(found[2]), text)


def renamed_in(text: str, name: str, new: str, count: int = 0) -> str:
    """Replace an id or artifact in a blueprint's text. ``count``: by default everywhere."""
    return re.sub(r"""(["'])%s\1""" % re.escape(name), r"\g<1>%s\g<1>" % new, text, count=count)


def with_numbers(text: str, key: str, number_for: Callable[[Data], int | None]) -> str:
    """Set ``key`` in each ``[[slices]]`` table for whose values ``number_for`` gives a number."""
    changed = []
    for table, values in _tables(text):
        number = number_for(values["slices"][0]) if _is_slice(table, values) else None
        if number is None:
            changed.append(table)
        else:
            header, _newline, body = table.partition("\n")
            body = re.sub(r"""(?m)^[ \t]*(["']?)%s\1[ \t]*=.*\n?""" % key, "", body)
            changed.append("%s\n%s = %d\n%s" % (header, key, number, body))
    return "".join(changed)


def with_noted_defaults(text: str, defaults: Mapping[str, int]) -> str:
    """Note for these slices that the user has written no minAvailable, and what its default was."""
    changed = []
    for table, values in _tables(text):
        artifact = values["slices"][0]["artifact"] if _is_slice(table, values) else ""
        if artifact in defaults:
            header, _newline, body = NOTED_DEFAULT.sub("", table).partition("\n")
            changed.append(f"{header}\n{DEFAULT_NOTE}{defaults[artifact]}\n{body}")
        else:
            changed.append(table)
    return "".join(changed)


def noted_defaults(text: str) -> dict[str, int]:
    """Read the default minimums of the slices whose minAvailable the collection has written."""
    defaults = {}
    for table, values in _tables(text):
        if not _is_slice(table, values):
            continue
        artifact = str(values["slices"][0].get("artifact"))
        if noted := NOTED_DEFAULT.search(table):
            defaults[artifact] = int(noted[1])
        elif unnoted := UNNOTED.match(table):
            minimum, count = map(int, unnoted.groups())
            if minimum in (MAVENS_MINIMUM, (count + 1) // 2):
                defaults[artifact] = minimum
    return defaults


def undecided_minimums(text: str) -> set[str]:
    """Find the slices whose minAvailable may be the user's, or written by version 0.11."""
    unnoted = {
        str(values["slices"][0].get("artifact"))
        for table, values in _tables(text)
        if _is_slice(table, values) and UNNOTED.match(table)
    }
    return unnoted.difference(noted_defaults(text))


def _is_slice(table: str, values: Data) -> bool:
    return table.lstrip().startswith("[[") and isinstance(values.get("slices"), list)


def _tables(text: str) -> Iterator[tuple[str, Data]]:
    """(text, values) of each table. From a mistake on, the rest comes without values."""
    table = ""
    for piece in BEFORE_HEADER.split(text):
        table += piece
        # A line of a long string or array may look like a header.
        with suppress(toml.TOMLDecodeError, RecursionError):
            yield table, toml.loads(table)
            table = ""
    yield table, {}
