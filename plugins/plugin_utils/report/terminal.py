# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Breaks long lines between words on a terminal. In a pipe they stay whole, for searching."""

from __future__ import annotations

import os
import re
import textwrap

# Read at the import: the process of a task has no terminal.
COLUMNS = os.get_terminal_size(1).columns if os.isatty(1) else 0
NARROWEST = 40
MARGIN = re.compile(r" *(- |\d+\. )?")  # of a list or a plan
AFTER_CODE = re.compile(r"(?<=[.?)] )(\[[a-z_]+\]) ")
# Commands are copied, and rows of tables have their own layout.
WHOLE = re.compile(r"^(ansible-playbook |\w+ -e )|\S  +\S")


def fitted(text: str, columns: int = COLUMNS) -> str:
    """In a line that is too long, each reason with a code also begins a new line."""
    if columns < NARROWEST:
        return text
    return "\n".join(part for line in text.split("\n") for part in _broken(line, columns))


def _broken(line: str, columns: int) -> list[str]:
    words = MARGIN.sub("", line, 1)
    if len(line) <= columns or WHOLE.search(words):
        return [line]
    margin = line.removesuffix(words)
    width = max(columns - len(margin), NARROWEST // 2)
    parts = [
        part
        for reason in AFTER_CODE.sub("\\1\n", words).split("\n")
        for part in textwrap.wrap(reason, width, break_long_words=False, break_on_hyphens=False)
    ]
    return [(" " * len(margin) if number else margin) + part for number, part in enumerate(parts)]
