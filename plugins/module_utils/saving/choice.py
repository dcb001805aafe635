# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses the saved state that a cluster gets back. Keepers and playbooks all ask ``choose``.

1. The candidates are the heads: states that no other one on any host includes (lineage.py), and
   that nobody has discarded. So neither an old copy nor an empty start outranks a later state.
2. If a person has asked for a restore, a single candidate is the answer, also from one host.
   Between several, the person must choose.
3. Unasked, a state is restored only if most hosts vote for it (versions.py), and most of its own
   members are there to tell that they have no later one. A host votes against a later state only
   if it could have had it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from typing import NamedTuple

from ..cluster.quorum import majority
from .lineage import Copy, Version, mark
from .versions import Keepers, Report

NONE = "No host has a saved state."
ONLY_HEAD = "No host that answers has a later one."
VOTED = "Most hosts have saved it."
UNRELATED = "The hosts have several saved states, and none of them includes the others."
NO_LINEAGE = (
    "The hosts have different saved states, and those of collection 0.11.0 or earlier do not tell"
    " which is the later one."
)
TOO_FEW = "Too few of its members' hosts have a saved state to restore one unasked."
LATER = "Most hosts have an older state than the newest one."


class Candidate(NamedTuple):
    """A saved state, and a member whose host has it."""

    member: str
    copy: Copy


@dataclass(frozen=True)
class Choice:
    """The saved state that counts, or the candidates for it.

    ``version``: the state to restore. Without it, a person must choose among any candidates.
    """

    reason: str
    candidates: tuple[Candidate, ...] = ()
    version: Version | None = None


def choose(keepers: Keepers, is_asked: bool = False) -> Choice:
    """Choose the state to restore. ``is_asked``: a person has asked for a restore."""
    candidates = _distinct(head for head in heads(keepers) if not _is_discarded(head, keepers))
    if is_asked:
        return _on_request(keepers, candidates)
    return _by_vote(keepers, candidates)


def holder_of(version: Version, keepers: Keepers) -> Candidate | None:
    """Find a host on which the state of this version is a head."""
    same = [each for each in _heads_of_hosts(keepers) if each.copy.version.digest == version.digest]
    return max(same, key=lambda each: each.copy.version.number, default=None)


def unrestored(keepers: Keepers, running: Collection[str]) -> list[Candidate]:
    """List the states that a working cluster has lost. ``running``: the slices that it wants."""
    choice = choose(keepers)
    present = list(keepers.up_to_date.values())
    voted = holder_of(choice.version, keepers) if choice.version else None
    if voted and running and not present:  # the keepers have yet to see its restore
        present = [voted.copy]
    lost = []
    for candidate in choice.candidates:
        copy = candidate.copy
        if any(_replaces(state, copy) for state in present):
            continue
        is_passed_over = candidate.member in keepers.up_to_date
        if is_passed_over or set(copy.slices) != set(running):
            lost.append(candidate)
    return lost


def heads(keepers: Keepers) -> list[Candidate]:
    """List the states that no other one on any host includes."""
    reports = keepers.believed.values()
    last = [
        candidate
        for candidate in _heads_of_hosts(keepers)
        if not any(_has_moved_on(report, candidate.copy) for report in reports)
    ]
    return [each for each in last if not any(_is_later(other.copy, each.copy) for other in last)]


def _on_request(keepers: Keepers, candidates: tuple[Candidate, ...]) -> Choice:
    if damage := _damage(keepers, candidates):
        return Choice(damage, candidates)
    if not candidates:
        return Choice(NONE)
    if len(candidates) > 1:
        return Choice(UNRELATED, candidates)
    only = candidates[0]
    if not only.copy.lineage.epoch and _is_disputed(only, keepers):
        return Choice(NO_LINEAGE, _distinct(_heads_of_hosts(keepers)))
    return Choice(ONLY_HEAD, candidates, only.copy.version)


def _by_vote(keepers: Keepers, candidates: tuple[Candidate, ...]) -> Choice:
    winner = keepers.winner()
    if winner is None:
        return Choice(TOO_FEW if candidates else NONE, candidates)
    holder = holder_of(winner, keepers)
    voted = holder.copy if holder else Copy(winner)
    if not _has_enough_voters(voted, keepers):
        return Choice(TOO_FEW if candidates else NONE, candidates)
    for _member, copy in candidates:
        is_later = copy.version.number > winner.number and (copy.includes(voted) or not holder)
        if is_later and copy.version.digest != winner.digest and not _is_outvoted(copy, keepers):
            return Choice(LATER, candidates)
    return Choice(VOTED, candidates, winner)


def _has_enough_voters(voted: Copy, keepers: Keepers) -> bool:
    """Tell whether most hosts, and most members of that time, have a state of this cluster."""
    voters = {member for member, report in keepers.believed.items() if _may_vote(report, voted)}
    if len(voters) < keepers.majority:
        return False
    if not voted.lineage.epoch:  # its list of members may be outdated
        return True
    members = voted.lineage.members
    of_that_time = [m for m in voters if m in members or keepers.told[m].had(voted.version)]
    return len(of_that_time) >= majority(len(members))


def _may_vote(report: Report, voted: Copy) -> bool:
    if not report.heads:  # all are damaged, but their numbers still count
        return True
    return any(head.is_related_to(voted) and not head.is_discarded for head in report.heads)


def _is_outvoted(copy: Copy, keepers: Keepers) -> bool:
    """Tell whether so many of its own members lack a state that no majority can have saved it."""
    size = len(copy.lineage.members or keepers.members)
    against = [
        member
        for member, report in keepers.believed.items()
        if _could_have_had(member, copy, keepers) and not report.had(copy.version)
    ]
    return size - len(against) < majority(size)


def _could_have_had(member: str, copy: Copy, keepers: Keepers) -> bool:
    lineage = copy.lineage
    if not lineage.members:  # only an earlier keeper tells none
        return True
    was_member = lineage.members.get(member) == keepers.addresses.get(member, "")
    return was_member and any(lineage.epoch in head.history for head in keepers.told[member].heads)


def _is_disputed(newest: Candidate, keepers: Keepers) -> bool:
    """Tell whether the highest number loses the vote, or its host never had another's state."""
    winner = keepers.winner()
    if not winner or winner.digest != newest.copy.version.digest:
        return True
    if keepers.agree(winner.digest):
        return False
    known = {version.digest for version in keepers.told[newest.member].versions}
    return any(each.copy.version.digest not in known for each in _heads_of_hosts(keepers))


def _damage(keepers: Keepers, candidates: Collection[Candidate]) -> str:
    """Name the damaged states that are newer than all intact ones."""
    intact = max((each.copy.version.number for each in candidates), default=0)
    return " ".join(
        f"On the host of {member}, {sentence}"
        for member, report in keepers.believed.items()
        if report.versions[0].number > intact
        for sentence in report.unreadable
    )


def _heads_of_hosts(keepers: Keepers) -> Iterator[Candidate]:
    for member, report in keepers.believed.items():
        yield from (Candidate(member, head) for head in report.heads)


def _has_moved_on(report: Report, copy: Copy) -> bool:
    """Tell whether a host has saved this very version, and then one that replaces it."""
    digest = copy.version.digest
    if mark(copy.version) not in report.marks or digest in report.damaged:
        return False
    if any(mark(head.version) == mark(copy.version) for head in report.heads):
        return False
    return any(head.is_related_to(copy) for head in report.heads)


def _is_later(one: Copy, other: Copy) -> bool:
    return one.includes(other) and not other.includes(one)


def _replaces(present: Copy, other: Copy) -> bool:
    is_same = present.version.digest == other.version.digest
    return is_same or present.includes(other) or present.includes_source_of(other)


def _is_discarded(head: Candidate, keepers: Keepers) -> bool:
    return any(
        each.copy.is_discarded and each.copy.includes(head.copy)
        for each in _heads_of_hosts(keepers)
    )


def _distinct(candidates: Iterable[Candidate]) -> tuple[Candidate, ...]:
    """Keep one copy of each state, the highest number first."""
    by_digest: dict[str, Candidate] = {}
    for candidate in sorted(candidates, key=lambda each: -each.copy.version.number):
        by_digest.setdefault(candidate.copy.version.digest, candidate)
    return tuple(by_digest.values())
