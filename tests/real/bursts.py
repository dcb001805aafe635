# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Groups failed requests and lost messages into bursts, and says what went on at that time."""

from __future__ import annotations

import re
import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

PAUSE = 5  # seconds without a failure that end a burst
CAUSED_WITHIN = 40  # seconds; Aether may repeat an unload after 30
STEP = re.compile(r"^(\d{4}\S+ \S+) .*Starting (step \d+ of \d+: \w+ [\w-]+)", re.M)


@dataclass(frozen=True, order=True)
class Event:
    """Something that happened ``count`` times, at a moment of ``time.time()``."""

    moment: float
    text: str
    count: int = 1

    def __str__(self) -> str:
        return f"{time.strftime('%T', time.localtime(self.moment))} {self.text}"


def steps_in(ansible_log: str) -> list[Event]:
    return [
        Event(datetime.fromisoformat(moment).timestamp(), step)
        for moment, step in STEP.findall(ansible_log)
    ]


def bursts(failures: Iterable[Event]) -> list[list[Event]]:
    groups: list[list[Event]] = []
    for failure in sorted(failures):
        if groups and failure.moment - groups[-1][-1].moment <= PAUSE:
            groups[-1].append(failure)
        else:
            groups.append([failure])
    return groups


def describe_bursts(
    noun: str, failures: Iterable[Event], steps: Sequence[Event], decisions: Sequence[Event]
) -> Iterator[Event]:
    """Describe each burst with its step, and with the autoscaler's decisions shortly before it."""
    for burst in bursts(failures):
        began = burst[0].moment
        ended = burst[-1].moment
        begun_steps = [step for step in steps if step.moment <= began]
        step = max(begun_steps).text if begun_steps else "the client's start"
        recent = [each for each in decisions if began - CAUSED_WITHIN <= each.moment <= ended]
        autoscaler = "; ".join(each.text for each in sorted(recent)) or "no decision"
        count = sum(failure.count for failure in burst)
        yield Event(
            began,
            f"{noun}: {count} in {ended - began:.0f} s. Last event: {step}."
            f" Autoscaler: {autoscaler}. The first: {burst[0].text}",
        )
