# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Takes off a value what a file, a vault, a form or a command has added to it."""

from __future__ import annotations

import re
from typing import Any

# The mark of the byte order, and line ends. No secret that was ever accepted has them at its ends.
OF_FILES = "\ufeff\r\n"
BLANKS = OF_FILES + " \t\u00a0\u200b"
QUOTED = re.compile(r"""(["'])([^"']*)\1""")
CHECKSUM = re.compile(r"(?<![0-9a-f])[0-9a-f]{64}(?![0-9a-f])", re.I)
# Blanks and quotes may be a part of these, and of the values in a dictionary.
EXACT = re.compile(r"aether_\w*(secret|api_keys?|passphrase|_options|_arguments|_copy)")
OMIT = "__omit_place_holder__"  # how ``omit`` begins before ansible-core 2.19


def without_additions(name: str, value: Any) -> Any:
    """The plain value of the variable ``name``. A text of several lines stays as it is."""
    return _cleaned(value, bool(EXACT.fullmatch(name)))


def _cleaned(value: Any, is_exact: bool) -> Any:
    if _is_omit(value):
        return None
    if isinstance(value, dict):
        return {key: _cleaned(entry, True) for key, entry in value.items() if not _is_omit(entry)}
    if isinstance(value, list):
        return [_cleaned(entry, is_exact) for entry in value if not _is_omit(entry)]
    if not isinstance(value, str) or "\n" in value.strip(BLANKS):
        return value
    if is_exact:
        return value.strip(OF_FILES) or value
    quoted = QUOTED.fullmatch(value.strip(BLANKS))
    return (quoted[2] if quoted else value).strip(BLANKS)


def _is_omit(value: Any) -> bool:
    return isinstance(value, str) and value.startswith(OMIT)


def checksum(text: str) -> str:
    """From what sha256sum, openssl or a page of downloads has written. Raises ValueError."""
    found = {digits.lower() for digits in CHECKSUM.findall(text)}
    if len(found) != 1:
        raise ValueError("Use the 64 hexadecimal digits of one sha256")
    return str(found.pop())


def strings(values: dict[str, Any]) -> dict[str, str]:
    """Return a dictionary's values as YAML writes them. Raises ValueError for a structure."""
    return {name: _string(name, value) for name, value in values.items()}


def _string(name: str, value: Any) -> str:
    if isinstance(value, (list, dict)):
        raise ValueError(f"Its entry {name} is a list or a dictionary. Put quotes around the value")
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)
