# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a member's own clock, by which its events and entries are dated (docs/product.md 4).

No answer has a date. But each has the id of its request, and that is a KSUID: a number in base 62,
whose highest bits are the second in which it was made.
"""

from __future__ import annotations

import re
import string
import time

from ....api.client import Client, Endpoint

DIGITS = string.digits + string.ascii_uppercase + string.ascii_lowercase
REQUEST_ID = re.compile(r"req-([0-9A-Za-z]{27})")
RANDOM_BITS = 128
EPOCH = 1_400_000_000


def read_clock(client: Client, endpoint: Endpoint) -> int:
    """Return the member's seconds since 1970, or ours if a proxy has replaced the id."""
    answer = client.probe(endpoint, "GET", "/health/live")
    return second_of(answer.request_id) or int(time.time())


def second_of(request_id: str) -> int | None:
    match = REQUEST_ID.fullmatch(request_id)
    if not match:
        return None
    number = 0
    for digit in match[1]:
        number = number * len(DIGITS) + DIGITS.index(digit)
    return EPOCH + (number >> RANDOM_BITS)
