# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Times as texts, always in UTC."""

from __future__ import annotations

import calendar
import time
from functools import lru_cache

FORM = "%Y-%m-%dT%H:%M:%SZ"


def utc(seconds: float | None = None) -> str:
    """Such as 2026-01-31T12:00:00Z. ``seconds``: since 1970; by default now."""
    return time.strftime(FORM, time.gmtime(seconds))


def stamp() -> str:
    """Now, for the name of a file: 20260131T120000Z."""
    return utc().replace("-", "").replace(":", "")


@lru_cache(maxsize=1000)  # each poll of a wait reads the same events again
def seconds_of(text: str) -> int:
    """The opposite of ``utc``. Raises ValueError."""
    return calendar.timegm(time.strptime(text, FORM))
