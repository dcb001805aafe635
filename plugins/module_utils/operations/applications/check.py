# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the application on every member, until it is certain whether the new version is as good."""

from __future__ import annotations

import time
from collections.abc import Sequence
from math import inf, nextafter

from ...api.application import Requests
from ...api.client import Endpoint
from ...basics.errors import AetherError, Data, Options
from ...basics.waiting import Polled
from ...cluster.applications.answers import (
    Answered,
    Measured,
    failing_member,
    measure,
    unproven,
    worse,
)
from ..session import Session

SHORTEST_BEFORE = 2.0  # seconds for which the former version is asked
SPARE = 5.0  # seconds
ANSWERS_WITHIN = 30.0  # seconds until the former version answers again


class Check(Requests):
    """``began``: when the former version was asked first (``before``), when the change began
    (``meanwhile``), and when the new version was active (``after``).
    """

    def __init__(self, session: Session, members: Sequence[Endpoint], params: Options):
        """``members``: the application's port of each. Without a path, nothing is asked."""
        self.session = session
        self.params = params
        path = params["check_path"] or ""
        headers = params["check_headers"] or {}
        super().__init__(session.client, members if path else (), path, headers)
        self.began = {"before": time.monotonic()}

    def during(self, phase: str) -> list[Answered]:
        start, times = self.began.get(phase, inf), self.began.values()
        return self.between(start, min((t for t in times if t > start), default=inf))

    def as_data(self) -> Data | None:
        """How the application answered, for the result of the task."""
        phases = ("before", "meanwhile", "after")
        return {p: measure(self.during(p)).as_data() for p in phases} if self.path else None

    def before(self) -> Measured:
        """Without a path that the former version did not have, which proves nothing."""
        answers = self.during("before")
        found = measure(answers)
        is_unknown = found.failed == found.requests and any(one.status == 404 for one in answers)
        return measure(()) if is_unknown else found

    def begin_change(self, runs: bool) -> None:
        """``runs``: False if an interrupted run has replaced the former version already."""
        if not runs:
            self.began.clear()
        elif self.path:
            time.sleep(max(0.0, self.began["before"] + SHORTEST_BEFORE - time.monotonic()))
        self.began["meanwhile"] = time.monotonic()

    def judge_new_version(self, alone_for: float = 0.0) -> None:
        """Wait until it has answered well for a while. Raises AetherError (``bad_version``).

        ``alone_for``: seconds for which it runs already, and no other version. Its answers since
        the last bad one of that time count, too.
        """
        began = time.monotonic() - alone_for
        bad = [answer.at for answer in self.between(began) if answer.problem]
        began = self.began["after"] = nextafter(max([began, *bad]), inf)
        before, healthy_time = self.before(), self.params["min_healthy_time"]
        worked = {a.member for a in self.during("before") if not a.problem}

        def poll() -> Polled:
            now, answers = time.monotonic(), self.between(began)
            answers = [a for a in answers if a.member in worked or not worked]
            failing = failing_member(answers, self.params["revert_after"])
            if failing is not None:
                text = "The new version does not work on %s: %s answers %s."
                text = text % (failing.member, self.path, failing.problem)
                raise AetherError("bad_version", text, node=failing.member)
            trouble = worse(before, measure(self.between(max(began, now - healthy_time))))
            trouble = trouble or unproven(answers, worked or self.members, self.path)
            return now - began >= healthy_time and not trouble, trouble or "It works so far."

        if self.path:
            # A version that works to the end has its time, however short the deadline is.
            longest = max(self.params["healthy_deadline"], healthy_time + SPARE)
            purpose = f"Checking {self.path} on every member."
            waited = self.session.wait(poll, longest, purpose=purpose)
            if not waited.met:
                raise AetherError(
                    "bad_version", "The new version is not healthy: %s." % waited.last
                )

    def wait_until_it_answers(self) -> tuple[bool, str]:
        """On every member that worked before. Returns whether it does, and the end of a text."""
        began = time.monotonic()
        wanted = {a.member for a in self.during("before") if not a.problem}
        wanted = wanted or set(self.members)

        if self.path and not wanted:
            return False, "could not be asked on any member"

        def poll() -> Polled:
            late = wanted - {a.member for a in self.between(began) if not a.problem}
            return not late, "does not answer on %s" % ", ".join(sorted(late))

        waited = self.session.wait(poll, ANSWERS_WITHIN)
        seconds = time.monotonic() - self.began["meanwhile"]
        return waited.met, "serves again after %.0f s" % seconds if waited.met else waited.last
