# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counts the hosts that have each saved version, and numbers new ones.

One host may say anything, and others may have been away. choice.py builds on this vote.

* A version is its number and the checksum of its state. Dates come from clocks, which may be wrong.
* A new state gets a number above all that a majority of hosts knows. So it is greater than each
  version that a majority has had. A keeper that is alone does not count on.
* Each keeper tells all its versions. A majority can have had a version only if it is on enough of
  the hosts that answer. Those that do not answer may have had it.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ..basics.errors import Data
from ..basics.standby import Standby
from ..cluster.load.growth import Growth
from ..cluster.members.verdict import Verdict
from ..cluster.quorum import majority
from . import stored
from .archive_report import ArchiveReport, archive_report_from
from .lineage import ANEW, Copy, Mark, Version, copy_from, mark, version_from
from .verdict_report import verdict_from

# A number that is further ahead than this is wrong. So nobody can use up the numbers.
REACH = 1_000_000
OLD = 120.0  # seconds after which a state counts as one that the members do not show any more
MOST = 100  # versions, balancers or members that one keeper can tell
FORM = {
    "cluster": str,
    "versions": ([{}],),
    "run": (str,),
    "standby": ({str: str},),
    "damaged": ([str],),
    "confirmed_seconds_ago": (float,),
    "trouble": (bool,),
    "cannot_copy": (bool,),
    "endpoints": ([str],),
    "locked": (bool,),
    "cpu_limit": (float,),
    "leaving": ([str],),
    "heads": ([{}],),
    "confirmed_runs": ({str: str},),
    "unreadable": ([str],),
    "holds_back_counts": (bool,),
    "growth": (dict.fromkeys(Growth._fields, float),),
}


@dataclass(frozen=True)
class Report:
    """What a keeper says. ``versions``: those on its host, the newest first.

    ``agreed``: the newest version that it has seen on a majority of hosts.
    ``run``: changes with each start of its node. Empty if it does not say that.
    ``damaged``: checksums of states that it cannot read any more.
    ``confirmed``: seconds since members in sync showed its newest state.
    ``endpoints``: of the members that it knows, each as ID=URL. Empty before collection 0.11.0.
    ``is_locked``: a playbook holds its host's lock. ``leaving``: whom that removes or replaces.
    ``cpu_limit``: the cores that a CPU quota leaves to its node. None without a quota.
    ``told_heads``: see ``heads``. Empty before collection 0.12.0, as is ``confirmed_runs``: the
    ``run`` of each member when the cluster last showed the newest state.
    ``unreadable``: sentences about its newest states that are damaged. Only an inspection has them.
    ``holds_back_counts``: the cluster has temporary counts, which it does not save.
    ``cannot_copy``: its last copy to another site has failed.
    ``archive``, ``verdict``: None from a keeper of collection 0.16.0. A malformed one leaves the
    rest valid.
    """

    versions: tuple[Version, ...] = ()
    agreed: Mark | None = None
    run: str = ""
    damaged: frozenset[str] = frozenset()
    cluster: str = ""
    confirmed: float | None = None
    trouble: bool = False
    standby: Standby | None = None  # None from a keeper that is too old for a switchover
    endpoints: tuple[str, ...] = ()
    is_locked: bool = False
    leaving: tuple[str, ...] = ()
    cpu_limit: float | None = None
    told_heads: tuple[Copy, ...] = ()
    confirmed_runs: Mapping[str, str] = field(default_factory=dict)
    unreadable: tuple[str, ...] = ()
    holds_back_counts: bool = False
    cannot_copy: bool = False
    archive: ArchiveReport | None = None
    verdict: Verdict | None = None
    growth: Growth | None = None  # only with data, and after some minutes

    @cached_property
    def heads(self) -> tuple[Copy, ...]:
        """The intact states that no other one on this host includes, the newest first."""
        intact = [version for version in self.versions if version.digest not in self.damaged]
        return self.told_heads or tuple(map(Copy, intact[:1]))

    @property
    def version(self) -> Version | None:
        """The newest one, None as long as nothing is saved."""
        return self.versions[0] if self.versions else None

    @property
    def current(self) -> bool:
        return not self.trouble and self.confirmed is not None and self.confirmed < OLD

    @property
    def is_behind(self) -> bool:
        """Whether it has not seen its state for long. During a playbook, a new member's waits."""
        return bool(self.version) and not (self.current or self.is_locked)

    @cached_property
    def marks(self) -> frozenset[Mark]:
        return frozenset(map(mark, self.versions))

    def had(self, version: Version) -> bool:
        """Whether this host has this version, or its state as the newest one."""
        return self.versions[0].digest == version.digest or mark(version) in self.marks

    def states_as_data(self) -> Data:
        """Describe the saved states, for ``report_from``."""
        return {
            **(self.version._asdict() if self.version else {}),
            "cluster": self.cluster,
            "versions": [version._asdict() for version in self.versions[:MOST]],
            "heads": [head.as_data() for head in self.told_heads],
            "agreed": dict(zip(("number", "digest"), self.agreed or ())),
            "damaged": sorted(self.damaged),
            "unreadable": list(self.unreadable),
            "run": self.run,
            "confirmed_runs": dict(self.confirmed_runs),
        }


def report_from(data: Any) -> Report | None:
    """Read a keeper's answer; None if it is none."""
    if not stored.fits(data, FORM):
        return None
    versions = set(map(version_from, [data, *(data.get("versions") or [])[:MOST]]))
    agreed = version_from(data.get("agreed"))
    heads = map(copy_from, (data.get("heads") or [])[:MOST])
    return Report(
        tuple(sorted(filter(None, versions), reverse=True)),
        mark(agreed) if agreed else None,
        data.get("run") or "",
        frozenset(data.get("damaged") or ()),
        data["cluster"],
        data.get("confirmed_seconds_ago"),
        bool(data.get("trouble")),
        standby=Standby.from_data(data["standby"]) if data.get("standby") else None,
        endpoints=tuple((data.get("endpoints") or ())[:MOST]),
        cannot_copy=bool(data.get("cannot_copy")),
        is_locked=bool(data.get("locked")),
        leaving=tuple((data.get("leaving") or ())[:MOST]),
        cpu_limit=max(data.get("cpu_limit") or 0, 0) or None,
        told_heads=tuple(filter(None, heads)),
        confirmed_runs=data.get("confirmed_runs") or {},
        unreadable=tuple((data.get("unreadable") or ())[:MOST]),
        holds_back_counts=bool(data.get("holds_back_counts")),
        archive=archive_report_from(data.get("archive")),
        verdict=verdict_from(data.get("verdict")),
        growth=Growth(*map(data["growth"].get, Growth._fields)) if data.get("growth") else None,
    )


@dataclass(frozen=True)
class Keepers:
    """The saved states on the members' hosts.

    ``told``: what the keepers say that answer, the own one included. ``addresses``: of the members.
    ``needed``: the majority that the peer lists demand, which is less half-way through a resize.
    """

    me: str
    members: tuple[str, ...]
    told: Mapping[str, Report]
    leader: str | None = None
    addresses: Mapping[str, str] = field(default_factory=dict)
    needed: int = 0

    @property
    def majority(self) -> int:
        return majority(len(self.members))

    @property
    def enough_to_last(self) -> int:
        """How many nodes must keep running, so that the cluster keeps its state."""
        return min(self.needed or self.majority, self.majority)

    @cached_property
    def up_to_date(self) -> dict[str, Copy]:
        """The newest state of each host whose keeper has seen it in the cluster that runs now."""
        newest = {}
        for member, report in self.believed.items():
            if not report.heads:
                continue
            head = report.heads[0]
            same = [
                m for m, run in self.runs.items() if run and report.confirmed_runs.get(m) == run
            ]
            size_then = len(head.lineage.members or self.members)
            if len(same) >= min(self.enough_to_last, majority(size_then)):
                newest[member] = head
        return newest

    @property
    def witnesses(self) -> list[str]:
        """The members whose nodes have not restarted since their keepers saw their saved state."""
        return [
            member
            for member, report in self.believed.items()
            if report.run and report.confirmed_runs.get(member) == report.run
        ]

    @property
    def silent(self) -> list[str]:
        return [m for m in self.members if m not in self.told]

    @property
    def runs(self) -> dict[str, str]:
        return {member: report.run for member, report in self.told.items()}

    @cached_property
    def believed(self) -> dict[str, Report]:
        """The reports of hosts that have saved something, unless their number is impossible."""
        numbers = {m: report.version.number for m, report in self.told.items() if report.version}
        limit = sorted([0, 0, *numbers.values()])[-2] + REACH  # a single host may claim any number
        return {m: self.told[m] for m in numbers if numbers[m] <= limit or m == self.me}

    @cached_property
    def newest(self) -> list[Version]:
        """The newest version of each host."""
        return [report.versions[0] for report in self.believed.values()]

    @property
    def own(self) -> Version:
        """The newest version on the own host."""
        return self.told[self.me].version or Version(0, "", "")

    def winner(self) -> Version | None:
        """Find the newest version that a majority of hosts may have had.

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
        """List the members whose keepers can restore this version, the leader first."""
        found = [
            member
            for member, report in self.believed.items()
            if version.digest in {v.digest for v in report.versions} - report.damaged
        ]
        return sorted(found, key=lambda member: (member != self.leader, self.members.index(member)))

    def agree(self, digest: str) -> bool:
        """Whether a majority of hosts has the state with this checksum as the newest one."""
        return sum(version.digest == digest for version in self.newest) >= self.majority

    def next_number(self, digest: str, anew: bool = False) -> int:
        """Choose the number for a state with this checksum. Another host may have saved it.

        ``anew``: the state is that of a cluster that has formed anew. It gets a number above all
        that a host may have saved alone before that, and that is away now.
        """
        # A host that has left may have had a higher number than all that answer.
        included = [
            version for head in self.told[self.me].heads for version in head.history.values()
        ]
        known = [*self.newest, *(v for v in included if v.number > self.own.number)]
        top = max((v.number for v in known), default=0)
        is_saved = top and all(v.digest == digest for v in known if v.number == top)
        if is_saved and not (anew and self.own.number == top):
            return top
        if anew and top:
            return (top // ANEW + 1) * ANEW
        return top + 1 if len(self.told) >= self.majority or not top else top
