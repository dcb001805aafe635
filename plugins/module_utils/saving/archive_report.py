# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a keeper says about its archive of entities, streams and topics."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from . import stored

FAR_BEHIND = 60.0  # seconds; the alert AetherArchiveStalled has the same limit
LONGEST_TEXT = 4000  # characters
COUNTS = ("generation", "partitions", "entities", "records", "bytes")
FORM = {
    **dict.fromkeys(COUNTS, int),
    "behind_seconds": float,
    "trouble": (str,),
    "needs_restart": (bool,),
    "refusal": (str,),
}


@dataclass(frozen=True)
class ArchiveReport:
    """The archive on one host. With more than three members, it has only some partitions.

    ``records``: those of streams and topics.
    ``behind_seconds``: since the archive last had everything that is in its node's logs.
    ``trouble``: a sentence with the cause and the remedy, or empty.
    ``needs_restart``: collection 0.16.0 has started the node, so its logs cannot be archived.
    ``refusal``: why a halted cluster does not start by itself. Only the first member has it.
    """

    generation: int = 0
    partitions: int = 0
    entities: int = 0
    records: int = 0
    bytes: int = 0
    behind_seconds: float = 0.0
    trouble: str = ""
    needs_restart: bool = False
    refusal: str = ""

    @property
    def has_data(self) -> bool:
        return bool(self.entities or self.records)

    @property
    def is_far_behind(self) -> bool:
        return self.behind_seconds > FAR_BEHIND


def archive_report_from(data: Any) -> ArchiveReport | None:
    """Read the field ``archive`` of a keeper's answer. None if it is missing or malformed."""
    if not stored.fits(data, FORM):
        return None
    return ArchiveReport(
        **{name: data[name] for name in COUNTS},
        behind_seconds=max(float(data["behind_seconds"]), 0.0),
        trouble=_shortened(data.get("trouble") or ""),
        needs_restart=bool(data.get("needs_restart")),
        refusal=_shortened(data.get("refusal") or ""),
    )


def _shortened(text: str) -> str:
    return text if len(text) <= LONGEST_TEXT else f"{text[:LONGEST_TEXT]}..."
