# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plain data, and how an operation says that it has failed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Data = dict[str, Any]  # plain data, such as the result of a task
Options = Mapping[str, Any]  # those of a task, each in its type


def with_code(sentence: str, code: str) -> str:
    """The message with its code. docs/site/error-codes.md explains each code."""
    return "%s [%s]" % (sentence, code)


class AetherError(Exception):
    """An operation failed.

    ``kind``: the code; ``message``: a sentence; ``data``: plain data for ``failure`` in the result.
    """

    def __init__(self, kind: str, message: str, **data: Any):
        super().__init__(message)
        self.kind = kind
        self.message = message
        self.data = data
