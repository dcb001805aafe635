# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Remembers the members that a run has started without a plan. Each must be back before the next.

Ansible runs a task on the other hosts even after it has failed on one, and five members keep
their majority without two. So the quorum check alone would let a bad file cost a second member.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ansible import constants as C

from ...module_utils.basics.errors import AetherError
from ...module_utils.basics.waiting import Polled
from ...module_utils.cluster.look import Look
from ...module_utils.operations.session import Session, common_result

BACK_WITHIN = 10.0  # seconds; it was in sync, so only a slow answer is to be excused
UNTOUCHED = ("refused", "bad_input", "cannot")  # failures that leave the member as it was

Starts = dict[str, str | None]


class StartedMembers:
    """A file for each cluster and run. Only the holder of the cluster's turn uses it.

    It maps each member to the ``task`` that has failed to start it, or to None after a success.
    """

    def __init__(self, session: Session, group: str, task: str):
        self._session = session
        self._task = task
        urls = sorted(endpoint.url for endpoint in session.endpoints)
        cluster = hashlib.sha256(" ".join([group, *urls]).encode()).hexdigest()[:16]
        self._file = Path(C.DEFAULT_LOCAL_TMP, f"started-{cluster}")

    @contextmanager
    def starting(self, member: str) -> Iterator[None]:
        """Note a failure in advance, because the worker may be killed."""
        earlier = self._read()
        self._write({**earlier, member: self._task})
        try:
            yield
        except AetherError as error:
            if error.kind in UNTOUCHED:
                self._write(earlier)
            raise
        self._write({**earlier, member: None})

    def forget(self, member: str) -> None:
        if member in self._read():
            self._write(self._without(member))

    def demand_before_stop(self, member: str) -> None:
        """Raise AetherError (``not_back``) unless all the others are back."""
        session = self._session
        others = self._without(member)
        if not others:
            return
        failed = ", ".join(other for other, task in others.items() if task == self._task)
        if failed:
            raise self._refusal(member, f"This task has failed for {failed}.")

        def poll() -> Polled:
            missing = ", ".join(sorted(others.keys() - in_sync(session.look())))
            return not missing, f"Down or out of sync after a start in this run: {missing}."

        waited = session.wait(poll, BACK_WITHIN)
        if not waited.met:
            raise self._refusal(member, waited.last)

    def _refusal(self, member: str, reason: str) -> AetherError:
        message = f"{member} is not changed. {reason} Fix that, and run the task again."
        result = common_result(self._session, self._session.last)
        return AetherError("not_back", message, node=member, result=result)

    def _without(self, member: str) -> Starts:
        return {other: task for other, task in self._read().items() if other != member}

    def _read(self) -> Starts:
        return dict(json.loads(self._file.read_bytes())) if self._file.exists() else {}

    def _write(self, starts: Starts) -> None:
        self._file.write_text(json.dumps(starts), encoding="utf-8")


def in_sync(look: Look) -> set[str]:
    return {member.id for member in look.members.values() if member.in_sync}
