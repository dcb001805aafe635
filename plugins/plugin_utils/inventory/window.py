# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When members may be changed (``aether_window``), and how long to wait between two of them."""

from __future__ import annotations

import re
import sys
from datetime import datetime, time
from typing import NamedTuple
from zoneinfo import ZoneInfo

KEY = "key"
# Modules run without the terminal of Ansible, but this file is loaded before they start.
HAS_TERMINAL = not (sys.stdin is None or sys.stdin.closed) and sys.stdin.isatty()


class Window(NamedTuple):
    """Every day from ``begins`` to ``ends``, which may be after midnight.

    ``zone``: None for the time zone of the controller.
    """

    begins: time
    ends: time
    zone: ZoneInfo | None = None

    def is_open(self, now: datetime | None = None) -> bool:
        at = (now or datetime.now()).astimezone(self.zone).time()
        if self.begins < self.ends:
            return self.begins <= at < self.ends
        return at >= self.begins or at < self.ends


def window(text: str) -> Window:
    """Raises ValueError."""
    hours, _blank, zone = text.strip().partition(" ")
    zone = zone.strip()
    try:
        begins, ends = (datetime.strptime(hour, "%H:%M").time() for hour in hours.split("-"))
    except ValueError:
        raise ValueError("It must be like 22:00-04:00") from None
    if begins == ends:
        raise ValueError("It must not end when it begins")
    try:
        return Window(begins, ends, ZoneInfo(zone) if zone else None)
    except (KeyError, OSError, ValueError):
        raise ValueError("The controller does not know the time zone %s" % zone) from None


def checked_window(text: str) -> str:
    window(text)
    return text.strip()


def checked_pause(text: str) -> str:
    """Whole seconds, or ``key``."""
    if text != KEY and not re.fullmatch(r"\d{1,6}", text):
        raise ValueError("It must be a number of seconds, or 'key'")
    if text == KEY and not HAS_TERMINAL:
        raise ValueError("Ansible runs without a terminal, so no key can be pressed")
    return text
