# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Files that the collection shares with the administrator of a host, such as aether.env.

The collection keeps the others, and writes its own lines last: for systemd, the last one counts.
"""

from __future__ import annotations

import re

BEGIN = "# BEGIN managed by the collection pragmatica.aether\n"
END = "# END managed by the collection pragmatica.aether\n"
# Release 0.1.0 had no markers: it wrote these lines, sorted without regard to case.
FORMER = "# From aether_extra_env.\n"
LINE = re.compile(r'([A-Za-z_][A-Za-z0-9_]*)="(?:\\.|[^"\\])*"\n')


def with_lines(text: str, lines: str) -> str:
    """The text of the file with ``lines`` of the collection. Empty if nothing is left in it."""
    others = _without_own(text if text.endswith("\n") or not text else text + "\n")
    return others + (BEGIN + lines + END if lines else "")


def own_lines(text: str) -> str:
    """What the collection wrote."""
    return text.partition(BEGIN)[2].partition(END)[0]


def _without_own(text: str) -> str:
    """What the administrator wrote."""
    before, begin, rest = text.partition(BEGIN)
    if begin:
        return before + rest.partition(END)[2]
    before, begin, rest = text.partition(FORMER)
    names: list[str] = []
    line = LINE.match(rest) if begin else None
    while line and line[1] not in names and line[1].lower() >= "".join(names[-1:]).lower():
        names.append(line[1])
        rest = rest[line.end() :]
        line = LINE.match(rest)
    return before + rest
