# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Arguments of Java, as people write them in an inventory: a list, or one text."""

from __future__ import annotations

import re
import shlex
from typing import Any

from ...module_utils.api.redaction import is_secret_option

# The next word belongs to these, as to each option that begins with -- and has no "=".
WITH_A_VALUE = ("-cp", "-classpath", "-p", "-m")
# Quotes around a whole option, or around its whole value. They only keep blanks together.
QUOTED = re.compile(r"""(?<!\S)(-[^\s='"\\]*[=:])?('[^']*'|"([^"\\]|\\[^"\\])*")(?!\S)""")


def java_options(value: Any) -> list[str]:
    """Each option as an argument of its own. Raises ValueError if one is no option."""
    if isinstance(value, list):
        words = [word for entry in value for word in _arguments(str(entry).lstrip()) if word]
    else:
        words = _split(str(value))
    for number, (before, word) in enumerate(zip(["", *words], words), 1):
        takes_it = before in WITH_A_VALUE or before.startswith("--") and "=" not in before
        if not takes_it and not word.startswith(("-", "@")):  # it may be a secret
            raise ValueError(
                "Its word %d is no option of Java. Put quotes around a value with blanks" % number
            )
    return words


def set_apart(options: list[str], path: str) -> tuple[list[str], list[str]]:
    """Split the options into (those for the command line, those for the file ``path``).

    Every user of a host sees a command line, so secrets go into the file. Other options of the
    same name go with them, because the last one counts.
    """
    names = {option.partition("=")[0] for option in options if is_secret_option(option)}
    public: list[str] = []
    private: list[str] = []
    for option in options:
        if option.partition("=")[0] not in names:
            public.append(option)
            continue
        if not private:
            public.append(f"@{path}")
        private.append(option)
    return public, private


def _arguments(entry: str) -> list[str]:
    """An entry is one argument, unless Java could not read it, as "-Xms64m -Xss1m"."""
    first = entry.partition(" ")[0]
    is_one = "=" in first or ":/" in first or not first.startswith(("-", "@"))
    if not is_one:
        return _split(entry)
    return [entry if entry.startswith("-D") else entry.rstrip()]


def _split(text: str) -> list[str]:
    """Split a string into its options. Raises ValueError if one would lose a character."""
    if re.search(r"""['"\\]""", QUOTED.sub("", text)):
        raise ValueError(
            "A string of several options would lose its backslashes, or the quotes inside of a"
            " value. Write a list, with one option in each entry"
        )
    return shlex.split(text)
