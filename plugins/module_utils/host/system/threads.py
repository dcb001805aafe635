# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks several hosts at once, with one limit of time."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Sequence
from typing import Any


def ask_at_once(ask: Callable[[Any], Any], others: Sequence[Any], seconds: float) -> list[Any]:
    """Return what ``ask`` returns for each of them, None for those that need more time.

    Nothing is waited for any longer, not even the search for an address.
    """
    found: list[Any] = [None] * len(others)

    def note(number: int) -> None:
        found[number] = ask(others[number])

    threads = [threading.Thread(target=note, args=(n,), daemon=True) for n in range(len(others))]
    deadline = time.monotonic() + seconds
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(0.0, deadline - time.monotonic()))
    return list(found)
