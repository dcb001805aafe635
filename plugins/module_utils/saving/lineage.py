# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells which saved state has replaced which.

Numbers alone cannot tell that: a cluster that starts empty counts on, although it has lost
everything. So each start of a cluster begins an *epoch*, and a state names the last version of each
epoch that it includes. A state that no other one includes is a *head*. A host or a cluster with
two heads has lost a state.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from ..basics.errors import Data
from . import stored

ANEW = 1000  # the first number of an epoch is a multiple of this
MOST_EPOCHS = 50  # in a history; a state of an older one counts as lost
VALID = re.compile(r"([0-9]{4}(-[0-9]{2}){2}T([0-9]{2}:){2}[0-9]{2}Z)? [0-9a-z]{1,64}")
FORM = {"epoch": str, "history": {str: {}}, "members": {str: str}}
DETAILS = {"discarded": (bool,), "path": (str,), "slices": ([str],)}

Mark = tuple[int, str]


class Version(NamedTuple):
    """Identifies a saved state, equally on all hosts.

    Within an epoch, the greatest is the newest. Dates count only between equal numbers.
    """

    number: int
    at: str
    digest: str


def mark(version: Version) -> Mark:
    """Return a version without its date, which differs between the hosts."""
    return version.number, version.digest


def version_from(data: Any) -> Version | None:
    """Read the version in a keeper's answer or in a manifest. None if there is no valid one."""
    if not stored.fits(data, {"number": int, "at": (str,), "digest": str}):
        return None
    version = Version(data["number"], data.get("at") or "", data["digest"])
    is_valid = version.number and VALID.fullmatch(f"{version.at} {version.digest}")
    return version if is_valid else None


@dataclass(frozen=True)
class Lineage:
    """Where a state comes from. States of collection 0.11.0 and earlier share the empty epoch."""

    epoch: str = ""
    history: Mapping[str, Version] = field(default_factory=dict)  # by epoch
    members: Mapping[str, str] = field(default_factory=dict)  # the address of each

    def as_data(self) -> Data:
        history = {epoch: version._asdict() for epoch, version in self.history.items()}
        return {"epoch": self.epoch, "history": history, "members": dict(self.members)}


@dataclass(frozen=True)
class Copy:
    """A saved state on one host. A keeper tells neither ``path`` nor ``slices`` over HTTP."""

    version: Version
    lineage: Lineage = Lineage()
    is_discarded: bool = False
    path: str = ""
    slices: tuple[str, ...] = ()

    @property
    def history(self) -> dict[str, Version]:
        """The last version of each epoch that it includes, also of its own."""
        return merged([self.lineage.history, {self.lineage.epoch: self.version}])

    def includes(self, other: Copy) -> bool:
        """Tell whether the cluster had the other state before this one, or both are the same."""
        return self._reaches(other.lineage.epoch, other.version)

    def includes_source_of(self, other: Copy) -> bool:
        """Tell whether the other state was only restored from one that this includes.

        Lost hosts that come back after a recovery save such a state.
        """
        changes = [
            (epoch, version)
            for epoch, version in other.history.items()
            if version.number % ANEW or version.digest != other.version.digest
        ]
        has_source = any(version.digest == other.version.digest for _epoch, version in changes)
        return has_source and all(self._reaches(epoch, version) for epoch, version in changes)

    def is_related_to(self, other: Copy) -> bool:
        """Tell whether both may be of one cluster. A state without an epoch may be of any."""
        if not (self.lineage.epoch and other.lineage.epoch):
            return True
        return not self.history.keys().isdisjoint(other.history)

    def _reaches(self, epoch: str, version: Version) -> bool:
        last = self.history.get(epoch)
        return last is not None and (version < last or mark(version) == mark(last))

    def as_data(self) -> Data:
        data = {**self.version._asdict(), "lineage": self.lineage.as_data()}
        data["discarded"] = self.is_discarded
        if self.path:
            data.update(path=self.path, slices=list(self.slices))
        return data


def copy_from(data: Any) -> Copy | None:
    """Read what ``Copy.as_data`` has written. None for anything else."""
    version = version_from(data)
    if not (version and stored.fits(data, DETAILS)):
        return None
    return Copy(
        version,
        lineage_from(data),
        is_discarded=bool(data.get("discarded")),
        path=data.get("path") or "",
        slices=tuple(data.get("slices") or ()),
    )


def lineage_from(manifest: Mapping[str, Any]) -> Lineage:
    """Read the lineage in a manifest. Earlier ones only name the members that the keeper knew."""
    data = manifest.get("lineage")
    if data and stored.fits(data, FORM):
        versions = {epoch: version_from(entry) for epoch, entry in data["history"].items()}
        history = {epoch: version for epoch, version in versions.items() if version}
        return Lineage(data["epoch"], merged([history]), data["members"])
    if stored.fits(manifest, {"ids": [str], "endpoints": [str]}):
        ids = manifest["ids"]
        addresses = [address_of(url) for url in manifest["endpoints"]]
        if len(ids) == len(addresses):
            return Lineage(members=dict(zip(ids, addresses)))
    return Lineage()


def address_of(endpoint: str) -> str:
    """Return the host in URL or ID=URL. It tells a member from an earlier one with the same id."""
    try:
        return urlsplit("//" + endpoint.partition("://")[2]).hostname or ""
    except ValueError:
        return ""


def merged(histories: Iterable[Mapping[str, Version]]) -> dict[str, Version]:
    """Return the history that includes all of these."""
    last: dict[str, Version] = {}
    for history in histories:
        for epoch, version in history.items():
            last[epoch] = max(version, last.get(epoch, version))
    newest = sorted(last, key=last.__getitem__)[-MOST_EPOCHS:]
    return {epoch: last[epoch] for epoch in newest}


def intact_heads(copies: Iterable[Copy], is_intact: Callable[[Copy], bool]) -> tuple[Copy, ...]:
    """Pick the heads among the intact states of one host, and verify as few as possible."""
    left = list(copies)
    while True:
        heads = _heads_of(left)
        damaged = [head for head in heads if not is_intact(head)]
        if not damaged:
            return heads
        left = [copy for copy in left if copy not in damaged]


def _heads_of(copies: Iterable[Copy]) -> tuple[Copy, ...]:
    """Pick the states of one host that none of its later ones includes, the newest first."""
    heads = []
    later: list[Copy] = []
    for copy in sorted(copies, key=lambda each: each.version, reverse=True):
        if not any(other.includes(copy) for other in later):
            heads.append(copy)
        if not copy.lineage.epoch:  # its keeper knew no epochs, and replaced all earlier states
            break
        later.append(copy)
    return tuple(heads)
