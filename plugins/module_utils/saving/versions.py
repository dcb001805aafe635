# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which saved version counts, if the hosts have different ones?

What a majority of hosts had saved. One host may say anything, and others may have been away.

* A version is its number and the checksum of its state. Dates come from clocks, which may be wrong.
* A new state gets a number above all that a majority of hosts knows. So it is greater than each
  version that a majority has had. A keeper that is alone does not count on.
* Each keeper tells all its versions. A majority can have had a version only if it is on enough of
  the hosts that answer. Those that do not answer may have had it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple

from ..basics.standby import Standby
from ..cluster.quorum import majority
from . import stored

# A number that is further ahead than this is wrong. So nobody can use up the numbers.
REACH = 1_000_000
ANEW = 1000  # the number of a state that was restored is a multiple of this
OLD = 120.0  # seconds after which a state counts as one that the members do not show any more
VALID = re.compile(r"([0-9]{4}(-[0-9]{2}){2}T([0-9]{2}:){2}[0-9]{2}Z)? [0-9a-z]{1,64}")

Mark = tuple[int, str]


class Version(NamedTuple):
    """Identifies a saved state, equally on all hosts.

    The greatest is the newest. Dates count only between equal numbers.
    """

    number: int
    at: str
    digest: str


def mark(version: Version) -> Mark:
    """A version, equally on all hosts."""
    return version.number, version.digest


def version_from(data: Any) -> Version | None:
    """The version in a keeper's answer or in a manifest. None if there is no valid one."""
    if not stored.fits(data, {"number": int, "at": (str,), "digest": str}):
        return None
    found = Version(data["number"], data.get("at") or "", data["digest"])
    is_valid = found.number and VALID.fullmatch("%s %s" % (found.at, found.digest))
    return found if is_valid else None


@dataclass(frozen=True)
class Report:
    """What a keeper says. ``versions``: those on its host, the newest first.

    ``agreed``: the newest version that it has seen on a majority of hosts.
    ``run``: changes with each start of its node. Empty if it does not say that.
    ``damaged``: checksums of states that it cannot read any more.
    ``confirmed``: seconds since members in sync showed its newest state.
    ``short_interval``: did the node start with a shorter sync interval than usual (booting.py)?
    ``is_old``: it is one of the first keepers, which may leave the restore to another one.
    ``generation``: of the node's JAR on its host, as basics/release.py calls it. Empty if unknown.
    ``endpoints``: of the members that it knows, each as ID=URL. Empty before collection 0.11.0.
    ``is_locked``: a playbook holds its host's lock. ``leaving``: whom that removes or replaces.
    ``cpu_limit``: the cores that a CPU quota leaves to its node. None without a quota.
    """

    versions: tuple[Version, ...] = ()
    agreed: Mark | None = None
    run: str = ""
    damaged: frozenset[str] = frozenset()
    cluster: str = ""
    confirmed: float | None = None
    trouble: bool = False
    short_interval: bool = False
    is_old: bool = False
    generation: str = ""
    standby: Standby | None = None  # None from a keeper that is too old for a switchover
    endpoints: tuple[str, ...] = ()
    is_locked: bool = False
    leaving: tuple[str, ...] = ()
    cpu_limit: float | None = None

    @property
    def version(self) -> Version | None:
        """The newest one, None as long as nothing is saved."""
        return self.versions[0] if self.versions else None

    @property
    def current(self) -> bool:
        return not self.trouble and self.confirmed is not None and self.confirmed < OLD

    @cached_property
    def marks(self) -> frozenset[Mark]:
        return frozenset(map(mark, self.versions))

    def had(self, version: Version) -> bool:
        """Whether this host has this version, or its state as the newest one."""
        return self.versions[0].digest == version.digest or mark(version) in self.marks


@dataclass(frozen=True)
class Keepers:
    """``told``: what the keepers say that answer, the own one included."""

    me: str
    members: tuple[str, ...]
    told: Mapping[str, Report]
    leader: str | None = None

    @property
    def majority(self) -> int:
        return majority(len(self.members))

    @property
    def silent(self) -> list[str]:
        return [m for m in self.members if m not in self.told]

    @property
    def runs(self) -> dict[str, str]:
        return {member: report.run for member, report in self.told.items()}

    @cached_property
    def believed(self) -> dict[str, Report]:
        """Those that have saved something, without a host whose number cannot be."""
        numbers = {m: report.version.number for m, report in self.told.items() if report.version}
        limit = sorted([0, 0, *numbers.values()])[-2] + REACH  # a single host may claim any number
        return {m: self.told[m] for m in numbers if numbers[m] <= limit or m == self.me}

    @cached_property
    def newest(self) -> list[Version]:
        """Of each host."""
        return [report.versions[0] for report in self.believed.values()]

    @property
    def own(self) -> Version:
        """The newest one on the own host."""
        return self.told[self.me].version or Version(0, "", "")

    def winner(self) -> Version | None:
        """The newest version that a majority of hosts may have had.

        If all hosts answer and nobody can read it any more, an older one counts.
        """
        reports = self.believed.values()
        unknown = len(self.members) - len(reports)
        agreed = {report.agreed for report in reports}
        possible = [
            version
            for version in {v for report in reports for v in report.versions}
            if unknown + sum(report.had(version) for report in reports) >= self.majority
            and (self.silent or self.restorers(version))
        ]
        return max(possible, key=lambda v: (v.number, mark(v) in agreed, v.at), default=None)

    def restorers(self, version: Version) -> list[str]:
        """The members whose keepers can restore the state of this version, the leader first.

        Old keepers come last.
        """
        found = [
            member
            for member, report in self.believed.items()
            if version.digest in {v.digest for v in report.versions} - report.damaged
        ]
        found.sort(key=lambda member: (member != self.leader, self.members.index(member)))
        return sorted(found, key=lambda member: self.told[member].is_old)

    def agree(self, digest: str) -> bool:
        """Whether a majority of hosts has the state with this checksum as the newest one."""
        return sum(version.digest == digest for version in self.newest) >= self.majority

    def next_number(self, digest: str, anew: bool = False) -> int:
        """The number for a state with this checksum. Another host may have saved it already.

        ``anew``: the state is that of a cluster that has formed anew. It gets a number above all
        that a host may have saved alone before that, and that is away now.
        """
        top = max((v.number for v in self.newest), default=0)
        is_saved = top and all(v.digest == digest for v in self.newest if v.number == top)
        if is_saved and not (anew and self.own.number == top):
            return top
        if anew and top:
            return (top // ANEW + 1) * ANEW
        return top + 1 if len(self.told) >= self.majority or not top else top
