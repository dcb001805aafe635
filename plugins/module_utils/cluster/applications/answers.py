# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How an application answers, and whether a new version of it is as good as the former one."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Sequence
from statistics import median
from typing import NamedTuple

from ..model import Trouble

# A new version may answer so many times slower, because it has just started.
SLOWER = 4
LEAST_SLOWER = 0.25  # seconds; less is never called slow


class Answered(NamedTuple):
    """One request. ``at``: when it was sent. ``problem``: empty if it was answered well."""

    at: float
    member: str
    seconds: float
    problem: str
    is_conclusive: bool = True  # False if the problem may lie between here and the application
    status: int = 0  # of HTTP, if an answer came
    trouble: Trouble | None = None  # else why none came


class Measured(NamedTuple):
    """``seconds``: median of the good answers. ``problem``: the most frequent one."""

    requests: int
    failed: int
    seconds: float
    problem: str

    def as_data(self) -> dict[str, object]:
        return {
            "requests": self.requests,
            "failed": self.failed,
            "median_ms": round(self.seconds * 1000),
            "problem": self.problem or None,
        }


def measure(answers: Iterable[Answered]) -> Measured:
    found = list(answers)
    problems = [answer.problem for answer in found if answer.problem]
    good = [answer.seconds for answer in found if not answer.problem]
    most = max(problems, key=problems.count, default="")
    return Measured(len(found), len(problems), median(good or [0.0]), most)


def worse(before: Measured, after: Measured, name: str = "before") -> str:
    """Why the new version is worse than the former one. Empty if it is not.

    ``name``: of what it is compared with.
    """
    allowed = math.ceil(2 * before.failed * after.requests / max(1, before.requests))
    if after.failed > allowed:
        counts = after.failed, after.requests, after.problem, name, before.failed, before.requests
        return "%d of %d requests failed (%s; %s: %d of %d)" % counts
    slow = max(SLOWER * before.seconds, before.seconds + LEAST_SLOWER)
    if before.requests > before.failed and after.seconds > slow:
        times = after.seconds * 1000, name, before.seconds * 1000
        return "an answer takes %.0f ms (%s: %.0f ms)" % times
    return ""


def failing_member(answers: Sequence[Answered], seconds: float) -> Answered | None:
    """The last answer of a member that has given no good one for ``seconds``.

    A single answer that takes long proves nothing.
    """
    for member in sorted({a.member for a in answers}):
        own = [a for a in answers if a.member == member]
        good = max((a.at for a in own if not a.problem), default=own[0].at)
        if own[-1].problem and own[-1].at - good >= seconds:
            return own[-1]
    return None


def unproven(answers: Sequence[Answered], members: Collection[str], path: str) -> str:
    """Why the answers do not show that ``path`` works on each member. Empty if they do."""
    if not members:
        return "%s could not be asked on any member" % path
    for member in sorted(members):
        own = measure(a for a in answers if a.member == member)
        if not own.requests:
            return "%s has given no answer to %s" % (member, path)
        if own.failed == own.requests:
            return "%s has given no good answer to %s (%s)" % (member, path, own.problem)
    return ""
