# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waiting: how long, how often it is looked, and what is said meanwhile.

Every wait ends. A failure that time does not mend is raised by ``poll``.
"""

from __future__ import annotations

import time
from dataclasses import dataclass
from typing import Callable, Union

from .brevity import without_groups

FIRST_PAUSE = 0.2
LONGEST_PAUSE = 1.0
SOON = 0.5  # the longest pause where the end must be noticed within a second
GROWTH = 1.4
SAY_EVERY = 30.0
LONG_WAIT = 5.0  # from then on, a line of progress says how long the wait has lasted


Polled = tuple[bool, str]  # whether a condition is met, and a sentence about now
Purpose = Union[str, Callable[[], str]]  # a function if it depends on the last poll


class Lasting:
    """Follows one condition from look to look."""

    _since = 0.0

    def has_lasted(self, is_so: object, seconds: float) -> bool:
        """Whether it is so now, and was so at each look for that many seconds."""
        now = time.monotonic()
        self._since = (self._since or now) if is_so else 0.0
        return bool(is_so) and now - self._since >= seconds

    def reset(self) -> None:
        self._since = 0.0

    @property
    def seconds(self) -> float:
        """For how long it is so. 0 if it was not at the last look."""
        return self._since and time.monotonic() - self._since


@dataclass
class Waited:
    """``seconds`` and ``polls`` so far, whether it was ``met``, and the ``last`` sentence."""

    met: bool = False
    seconds: float = 0.0
    polls: int = 0
    last: str = ""

    def as_data(self) -> dict[str, float]:
        return {"seconds": round(self.seconds, 2), "polls": self.polls}


def wait_until(
    poll: Callable[[], Polled],
    timeout: float,
    progress: Callable[[str], None] | None = None,
    stable_for: float = 0.0,
    longest_pause: float = LONGEST_PAUSE,
    purpose: Purpose = "",
) -> Waited:
    """Call ``poll`` until it says True and has said so for ``stable_for`` seconds.

    ``poll`` returns (met, sentence about now). It is called at least once. The time for
    ``stable_for`` comes on top of ``timeout``: a condition met just in time may still prove itself.
    ``progress`` gets what is not met yet: one line per change and a reminder after ``SAY_EVERY``.
    No line comes again earlier: what is asked may go back and forth.
    ``purpose`` says what the wait is for. It stands in for the sentences of ``poll``, which sound
    like errors, until the wait has lasted for ``SAY_EVERY``.
    """
    start, pause, waited = time.monotonic(), min(FIRST_PAUSE, longest_pause), Waited()
    since: float | None = None
    said_at: dict[str, float] = {}
    while True:
        met, waited.last = poll()
        now = time.monotonic()
        waited.polls += 1
        waited.seconds = now - start
        if met:
            since = now if since is None else since
            left = stable_for - (now - since)
        else:
            since, left = None, timeout - waited.seconds
        if left <= 0:
            waited.met = met
            return waited
        if progress and not met and waited.last:
            line = _progress_line(waited, purpose)
            if line not in said_at or now - said_at[line] >= SAY_EVERY:
                progress(line if waited.seconds < LONG_WAIT else f"{line} ({waited.seconds:.0f} s)")
                said_at[line] = now
        # What must hold for a while is looked at again when that while is over, not a pause later.
        time.sleep(min(pause, max(0.01, left), stable_for or pause))
        pause = min(longest_pause, pause * GROWTH)


def _progress_line(waited: Waited, purpose: Purpose) -> str:
    awaited = purpose if isinstance(purpose, str) else purpose()
    if awaited and waited.seconds < SAY_EVERY:
        return awaited
    return f"{awaited} {without_groups(waited.last)}".lstrip()


def wait_for(condition: Callable[[], bool], timeout: float) -> bool:
    """Whether it comes true. For what is cheap to ask, and needs no words."""
    return wait_until(lambda: (condition(), ""), timeout, longest_pause=FIRST_PAUSE).met
