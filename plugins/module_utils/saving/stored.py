# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""JSON files that outlast a run, and may be read by another release of the collection.

Each file says its format: the number of the oldest one that has everything in it. Releases read all
formats up to their own newest. Files without a number have format 1.
"""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

from ..basics.errors import AetherError
from ..basics.files import replacing
from ..basics.limits import STATE_FILE

LARGEST = 2**53  # every JSON reader can represent the integers up to this one


def load(path: str | Path, form: Any, newest: int) -> Any:
    """The data in a file. Raises OSError, and like ``check``."""
    if os.path.getsize(path) > STATE_FILE.most:
        raise ValueError(f"it {STATE_FILE.exceeded}")
    with open(path, encoding="utf-8") as file:
        try:
            data = json.load(file)
        except RecursionError:
            raise ValueError("its content is nested too deeply") from None
    return check(data, form, newest, "'%s'" % path)


def check(data: Any, form: Any, newest: int, where: str) -> Any:
    """``data``, if it has this form. ``newest``: the newest format that this release knows.

    Raises ValueError for another form, and AetherError (``newer_release``) for a newer format.
    """
    if fits(data, {"format": int}) and data["format"] > newest:
        text = (
            "%s was made by a newer version of this collection. Use that version here, or a later"
            " one. No changes were made."
        )
        raise AetherError("newer_release", text % where)
    if not fits(data, form):
        raise ValueError("its content is damaged")
    return data


def fits(value: Any, form: Any) -> bool:
    """Whether a value has this form.

    A form is ``str``, ``bool``, ``int`` (not negative) or ``float``; ``(form,)`` for what may be
    missing; ``[form]`` for a list; ``{str: form}`` for a map of names; ``{"name": form}`` for an
    object, which may have more.
    """
    if isinstance(form, tuple):
        return value is None or fits(value, form[0])
    if isinstance(form, list):
        return isinstance(value, list) and all(fits(entry, form[0]) for entry in value)
    if isinstance(form, dict):
        if not isinstance(value, dict):
            return False
        parts = dict.fromkeys(value, form[str]) if str in form else form
        return all(fits(value.get(name), inner) for name, inner in parts.items())
    if isinstance(value, bool) or form in (bool, str):
        return isinstance(value, form) and isinstance(value, bool) == (form is bool)
    least, numbers = (0, int) if form is int else (-LARGEST, (int, float))
    return isinstance(value, numbers) and least <= value <= LARGEST


def write(path: str | Path, content: Any) -> None:
    """Write bytes, or data as JSON, to a file that only its owner can read."""
    if not isinstance(content, bytes):
        content = (json.dumps(content, indent=1, sort_keys=True) + "\n").encode()
    with replacing(path) as file:
        file.write(content)
