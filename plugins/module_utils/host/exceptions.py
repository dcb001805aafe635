# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the Java exceptions in a node's journal that may explain a failure."""

from __future__ import annotations

import re
from collections.abc import Iterable

EXCEPTION = re.compile(r"\b(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error)(?:: .*|$)")
FRAME = re.compile(r"\s*at (\S+\([^)]*\))")
# A healthy node logs these when a peer is not up yet, or when a client hangs up.
HARMLESS = (
    "SocketException: Connection reset",
    "ClosedChannelException",
    "ConnectTimeoutException",
)
LONGEST = 300  # characters of an exception's text


def root_causes(lines: Iterable[str]) -> list[str]:
    """Return the innermost cause of each exception, with its first frame. Newest last."""
    causes: list[str] = []
    lacks_frame = False
    for line in map(str.rstrip, lines):
        frame = FRAME.match(line)
        exception = None if frame or "Suppressed: " in line else EXCEPTION.search(line)
        if frame and lacks_frame:
            causes[-1] += f" (at {frame[1]})"
        if exception:
            if causes and line.startswith("Caused by: "):
                causes.pop()
            causes.append(exception[0][:LONGEST])
        lacks_frame = bool(exception)
    serious = [cause for cause in causes if not any(sign in cause for sign in HARMLESS)]
    return list(dict.fromkeys(reversed(serious)))[::-1]
