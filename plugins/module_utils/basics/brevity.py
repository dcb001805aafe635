# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps short what people read, whatever the members answer.

Data that plays use stays whole.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Callable

LONGEST = 1000  # characters of a sentence
MOST = 6000  # characters of a message; twice as many of a list of sentences
GROUP_OF_ARTIFACT = re.compile(r"(?<![\w.:/-])[a-z][\w.-]*:(?=[A-Za-z][\w.-]*:\d+\.\d)")


def cut(text: str, most: int = LONGEST) -> str:
    """The text without its middle if it is too long: its end says what to do."""
    if len(text) <= most:
        return text
    # A line with two spaces in a row would be taken for a table, and not be wrapped.
    return "%s … (%d characters left out) … %s" % (
        text[: most * 2 // 3].rstrip(" "),
        len(text) - most,
        text[-most // 3 :].lstrip(" "),
    )


def brief(result: Mapping[str, Any]) -> dict[str, Any]:
    """The result of a task with short messages and tables. Other data is whole."""
    short = dict(result)
    for name, value in result.items():
        if isinstance(value, str):
            short[name] = cut(value, MOST)
        elif value and isinstance(value, list) and all(isinstance(line, str) for line in value):
            short[name] = cut("\n".join(value), 2 * MOST).split("\n")
    return short


def without_groups(line: str) -> str:
    """Shorten the coordinates of artifacts. Only an error needs them whole."""
    return GROUP_OF_ARTIFACT.sub("", line)


class BriefProgress:
    """Shows lines of progress, cut short. Skips empty ones, and one that repeats the last."""

    def __init__(self, show: Callable[[str], None]):
        self._show = show
        self._last = ""

    def __call__(self, line: str) -> None:
        if line and line != self._last:
            self._show(cut(line))
            self._last = line
