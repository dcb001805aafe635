# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what a keeper says about its own member."""

from __future__ import annotations

from typing import Any

from ..api.untrusted import printable
from ..cluster.members.verdict import Verdict
from . import stored

LONGEST_TEXT = 1000  # characters
FLAGS = ("answers", "serves", "is_whole", "claims_turn", "may_end", "will_pass")
FORM = {
    **dict.fromkeys(FLAGS, bool),
    "node_id": str,
    "faults": {str: str},
    "damaged": ([str],),
    "obstacle": str,
    "cures": int,
}


def verdict_from(data: Any) -> Verdict | None:
    """Read the field ``verdict`` of a keeper's answer. None if it is missing or malformed."""
    if not stored.fits(data, FORM):
        return None
    return Verdict(
        data["node_id"],
        {_line(code): _line(problem) for code, problem in data["faults"].items()},
        data.get("damaged"),
        obstacle=_line(data["obstacle"]),
        cures=data["cures"],
        **{name: data[name] for name in FLAGS},
    )


def _line(text: str) -> str:
    return printable(text[:LONGEST_TEXT])
