# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Options of modules, for the argument specs of Ansible."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .errors import Data


def options(kind: str = "", /, **defaults: Any) -> dict[str, Data]:
    """Options with these defaults, each of which shows the type of its option.

    A tuple has the choices, of which the first one is the default. An option without a default has
    its type here, such as ``int``. ``kind``: the type of all, or of the entries of lists, where it
    is not a text.
    """
    found: dict[str, Data] = {}
    for name, default in defaults.items():
        found[name] = {"type": kind or type(default).__name__, "default": default}
        if isinstance(default, type):
            found[name] = {"type": kind or default.__name__}
        if isinstance(default, tuple):
            found[name] = {"choices": list(default), "default": default[0]}
        elif default in ([], list):
            found[name].update(type="list", elements=kind or "str")
    return found


def required(**kinds: str) -> dict[str, Data]:
    """Options that a task must have, with their types."""
    return {name: {"type": kind, "required": True} for name, kind in kinds.items()}


def with_defaults(spec: Mapping[str, Data], **given: Any) -> Data:
    """The options for an operation that another one runs, without Ansible."""
    return {**{name: option.get("default") for name, option in spec.items()}, **given}
