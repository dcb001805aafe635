# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an archive has, without the data itself."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from .declarations import KEYSPACE, Declarations, stream_in
from .epochs import Epoch, History, last_rank

COMPARED = 1024  # so many last offsets of a new owner must be there, or no replica follows it
GROUP_IS_GONE_AFTER = 600.0  # seconds in which the running cluster has not listed it


class Place(NamedTuple):
    """A partition. ``folder``: that of its stream in a node's logs."""

    folder: str
    number: int

    @property
    def stream(self) -> str:
        return stream_in(self.folder)

    @property
    def identity(self) -> str:
        """What the node's API calls it."""
        return f"{self.stream}:{self.number}"

    @property
    def is_of_keyspace(self) -> bool:
        return self.folder.startswith(KEYSPACE)


@dataclass(frozen=True)
class Copy:
    """A partition in an archive, which has its records from ``first`` to below ``end``.

    The earlier records of a keyspace are folded into so many ``parts``: states and timers.
    ``is_held``: the host's last node has this log. ``has_gap``: that log goes on beyond a gap.
    """

    place: Place
    first: int = 0
    end: int = 0
    size: int = 0  # bytes of the records
    parts: int = 0
    history: History = ()
    is_held: bool = False
    has_gap: bool = False

    @property
    def rank(self) -> tuple[tuple[int, ...], int]:
        """Aether's order of copies: the later epoch, and then the longer log."""
        return last_rank(self.history), self.end

    @property
    def can_keep_offsets(self) -> bool:
        """Whether a new cluster would take writes to a log that begins at ``first``."""
        return self.first <= max(0, self.end - COMPARED)

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Copy:
        history = tuple(Epoch(*epoch) for epoch in data["history"])
        return cls(**{**data, "place": Place(*data["place"]), "history": history})


class Cursor(NamedTuple):
    """The next record for a group of consumers. ``seen_at``: when the node last listed it."""

    stream: str
    number: int
    group: str
    offset: int
    seen_at: float


@dataclass(frozen=True)
class About:
    """What is known of the cluster as a whole.

    ``generation`` rises with each new cluster, whose offsets and epochs begin again. ``members``:
    those with a seat at ``served_at``, when the host's node was last seen in the cluster.
    """

    generation: int = 0
    declared: Declarations = field(default_factory=Declarations)
    cursors: Sequence[Cursor] = ()
    members: Sequence[str] = ()
    served_at: float = 0.0

    def with_cursors(self, cursors: Iterable[Cursor]) -> About:
        """Return this with the cursors of those groups that still exist."""
        listed = [c for c in cursors if self.served_at - c.seen_at < GROUP_IS_GONE_AFTER]
        return replace(self, cursors=tuple(sorted(listed)))

    def offsets_in(self, place: Place) -> list[int]:
        """Return the cursor of each group that reads the partition."""
        partition = place.stream, place.number
        return [c.offset for c in self.cursors if (c.stream, c.number) == partition]

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> About:
        declared = Declarations.from_data(data["declared"])
        cursors = tuple(Cursor(*cursor) for cursor in data["cursors"])
        members = tuple(data["members"])
        return cls(data["generation"], declared, cursors, members, data["served_at"])


@dataclass(frozen=True)
class Index:
    """``trouble``: why the host's node may have records that are missing here, or empty."""

    about: About = field(default_factory=About)
    copies: Sequence[Copy] = ()
    trouble: str = ""

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Index:
        copies = tuple(map(Copy.from_data, data["copies"]))
        return cls(About.from_data(data["about"]), copies, data["trouble"])
