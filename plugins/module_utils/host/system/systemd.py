# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes values into units and environment files so that systemd reads them as they are.

A line break would add a line, ``%`` and ``$`` are replaced by systemd, and blanks separate words
(systemd.syntax, systemd.service, systemd.exec). Each function raises ValueError for a value that
cannot be written.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

# Such a word needs no quotes. Units that are in use do not change.
HARMLESS = re.compile(r"[A-Za-z0-9_@+=:,./-]+")
# Means the same in every place of a unit. A first + or - has a meaning for systemd.
PLAIN = re.compile(r"[A-Za-z0-9_/][A-Za-z0-9_@+=:,./-]*")
PLAIN_FORM = "Use letters, digits and the characters _ @ + = : , . / - only"
VARIABLE = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
ASSIGNMENT = re.compile(r'^[ \t]*([A-Za-z_][A-Za-z0-9_]*)=(?:"((?:\\.|[^"\\])*)"|(.*))', re.M)


def plain_value(value: Any, name: str) -> str:
    """The value of the variable ``name``, if it can stand anywhere in a unit."""
    if not PLAIN.fullmatch(str(value)):
        raise ValueError("%s is %r. %s." % (name, value, PLAIN_FORM))
    return str(value)


def arguments(words: Sequence[Any]) -> str:
    """Further words of a command line, each with a blank before it."""
    line = ""
    for word in map(str, words):
        if not HARMLESS.fullmatch(word):
            word = '"%s"' % _escaped(word, "An argument of the service")
            word = word.replace("%", "%%").replace("$", "$$")
        line += " " + word
    return line


def environment_lines(variables: Mapping[str, Any]) -> str:
    """The lines of an EnvironmentFile=. No message has a value in it: it may be a secret."""
    lines = ""
    for name, value in variables.items():
        if not VARIABLE.fullmatch(str(name)):
            raise ValueError(
                "%r is no name of an environment variable: use letters, digits and '_'." % name
            )
        lines += '%s="%s"\n' % (name, _escaped(str(value), "The environment variable %s" % name))
    return lines


def read_environment(text: str) -> dict[str, str]:
    """The variables of an EnvironmentFile=, as :func:`environment_lines` writes them."""
    return {
        name: re.sub(r"\\(.)", r"\1", quoted) or plain.strip()
        for name, quoted, plain in ASSIGNMENT.findall(text)
    }


def option_lines(options: Sequence[str]) -> str:
    """The lines of a file from which Java reads options, as in ``java @FILE``."""
    return "".join(f'"{_escaped(option, "An argument of the service")}"\n' for option in options)


def read_options(text: str) -> list[str]:
    """The options that :func:`option_lines` has written."""
    return [re.sub(r"\\(.)", r"\1", line) for line in re.findall(r'^"(.*)"$', text, re.M)]


def _escaped(text: str, what: str) -> str:
    if not text.isprintable():
        raise ValueError("%s has a line break or another control character. Remove it." % what)
    return text.replace("\\", "\\\\").replace('"', '\\"')


def without_value(text: str, variable: str | None) -> str:
    """Return the lines of an environment file, with this variable empty."""
    return re.sub(f"(?m)^({re.escape(variable)}=).*", r"\1", text) if variable else text
