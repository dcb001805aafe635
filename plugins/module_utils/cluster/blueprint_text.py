# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes the text of a blueprint, and keeps its comments and all that the API does not show.

Python can read TOML, but not write it. So patterns find the places, and tomllib reads them.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import suppress

from ..basics.errors import Data
from ..basics.names import as_node_writes
from ..basics.text_files import toml

COORDINATES = re.compile(r"""(\b(?:id|artifact)\s*=\s*["'])([^"'\s]+)""")
BEFORE_HEADER = re.compile(r"(?m)^(?=[ \t]*\[)")


def normalized(text: str) -> str:
    """With the id and the artifacts as a node writes them."""
    return COORDINATES.sub(lambda found: found[1] + as_node_writes(found[2]), text)


def renamed_in(text: str, name: str, new: str, count: int = 0) -> str:
    """The text of a blueprint with another id or artifact. ``count``: by default everywhere."""
    return re.sub(r"""(["'])%s\1""" % re.escape(name), r"\g<1>%s\g<1>" % new, text, count=count)


def with_numbers(text: str, key: str, number_for: Callable[[Data], int | None]) -> str:
    """Set ``key`` in each ``[[slices]]`` table for whose values ``number_for`` gives a number."""
    changed = []
    for table, values in _tables(text):
        is_slice = table.lstrip().startswith("[[") and isinstance(values.get("slices"), list)
        number = number_for(values["slices"][0]) if is_slice else None
        if number is None:
            changed.append(table)
        else:
            header, _newline, body = table.partition("\n")
            body = re.sub(r"""(?m)^[ \t]*(["']?)%s\1[ \t]*=.*\n?""" % key, "", body)
            changed.append("%s\n%s = %d\n%s" % (header, key, number, body))
    return "".join(changed)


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
