# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets a message name a setting as its reader can give it.

In a play or role of the collection that is a variable, in a task of the user the module's option.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

SETTING = re.compile(r"(?P<name>\w*)(?:(?:=|: )\[?(?P<value>.*?)\]?)?")
# For the task that runs. No ContextVar, because the client's threads make messages, too.
_other_names: dict[str, str] = {}


@contextmanager
def naming(other_names: Mapping[str, str]) -> Iterator[None]:
    """Every message that is made inside has these names in the place of their keys."""
    _other_names.update(other_names)
    try:
        yield
    finally:
        _other_names.clear()


def named(setting: str) -> str:
    """``setting``: such as ``jars``, ``allow: [no_room]`` or ``aether_state_overwrite=true``."""
    written, value = _name_and_value(setting)
    name = _other_names.get(written, written)
    is_variable = name.startswith("aether_")
    if not value:
        return name if is_variable else f"'{name}'"
    if name == written:
        return setting
    return f"-e {name}={value}" if is_variable else f"{name}: {value}"


def has_value(setting: str) -> bool:
    return bool(_name_and_value(setting)[1])


def _name_and_value(setting: str) -> tuple[str, str]:
    parts = SETTING.fullmatch(setting)
    return (parts["name"], parts["value"] or "") if parts else (setting, "")
