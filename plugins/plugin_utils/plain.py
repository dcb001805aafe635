# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turns values of Ansible into plain data, which libraries such as jmespath and json accept.

Newer cores have tagged texts and lazy containers. Before 2.19, a text of ``!vault`` is no ``str``.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any


def plain(value: Any) -> Any:
    """The same value, made of dict, list, str, int, float, bool and None."""
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, bytes):
        return value.decode("utf-8", "surrogateescape")
    if isinstance(value, str):
        return str.__str__(value)
    for kind in (int, float):
        if isinstance(value, kind):
            return kind(value)
    if hasattr(value, "items"):
        return {str(plain(key)): plain(entry) for key, entry in value.items()}
    if hasattr(value, "__iter__") and not hasattr(value, "casefold"):
        return [plain(entry) for entry in value]
    return str(value)


def texts_in(value: Any) -> Iterator[str]:
    """Yield the strings in a value, also in lists and dictionaries. Nothing is decrypted."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, (dict, list)):
        for entry in value.values() if isinstance(value, dict) else value:
            yield from texts_in(entry)
