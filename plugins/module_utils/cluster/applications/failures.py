# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which slices did not start, and which blueprints has the product removed because of that?

The product removes a blueprint of which a slice cannot start, with all its slices
(docs/product.md 9). Nobody wanted that, so it must not count as a wish. Only the members'
events tell it from a deletion.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

APPLIED, DELETED = "BLUEPRINT_DEPLOYED", "BLUEPRINT_DELETED"
BEGUN, STARTED, FAILED = "DEPLOYMENT_STARTED", "DEPLOYMENT_COMPLETED", "DEPLOYMENT_FAILED"
KINDS = (APPLIED, DELETED, BEGUN, STARTED, FAILED)

FRAMES = re.compile(r"\s+(at \S+\([^)]*\)|\.\.\. \d+ more)")  # of a Java stack trace
WRAPPING = re.compile(r"^(Unexpected slice loading error: |Composite:\s*)+")
LONGEST = 300  # characters of a reason
# Causes after which the product tries again, at most five times, after 1 to 16 s.
RETRYABLE = "Unrecognised slice loading error, retryable at this site: "
PASSING = (
    RETRYABLE,
    "Artifact not found in any repository",
    "Network error",
    "Timeout during",
    "Resource temporarily unavailable",
)
NOT_IN_STORE = " not present in SliceStore during "  # such a cause, too, after the slice's name
# Causes that are no fault of the slice: only the timing of the cluster was wrong.
RACES = (
    "No endpoint found for",
    "Slice not loaded",
    "Consensus operation timed out",  # a member that has just started cannot write yet
)


class Event(NamedTuple):
    """What happened to a blueprint (APPLIED, DELETED) or an instance.

    ``at``: the time, such as 2026-12-20T18:57:27.724Z, by the clock of the member that tells it.
    ``reason``: why the instance did not start, without the stack trace. A failure has a
    ``blueprint`` if the product is known to have removed that for it.
    """

    at: str
    kind: str
    blueprint: str = ""
    artifact: str = ""
    node: str = ""
    reason: str = ""

    @property
    def instance(self) -> tuple[str, str]:
        return self.artifact, self.node

    @property
    def is_retried(self) -> bool:
        return self.reason.startswith(PASSING) or NOT_IN_STORE in self.reason

    @property
    def is_race(self) -> bool:
        """Whether the instance failed through no fault of its slice."""
        return any(cause in self.reason for cause in RACES)


def _in_order(events: Iterable[Event]) -> Iterator[Event]:
    """By their time, without the start that is told of an instance that has failed.

    Its node may write ACTIVE while it cleans up. Only a new begin can succeed.
    """
    failed = set()
    for event in sorted(events):
        if event.kind == FAILED:
            failed.add(event.instance)
        elif event.kind == BEGUN:
            failed.discard(event.instance)
        if event.kind != STARTED or event.instance not in failed:
            yield event


def removed_by_product(events: Iterable[Event], present: Collection[str]) -> dict[str, Event]:
    """Blueprints that the product removed by itself -> the failure that was the cause.

    ``events``: of all members together, because only the member that got a request tells of it.
    ``present``: ids of the blueprints that the cluster has. A blueprint is found only while a
    member remembers that it was applied.
    """
    failures: dict[str, Event] = {}
    last = ""  # the blueprint that was applied last
    for event in _in_order(events):
        if event.kind == APPLIED:
            last = event.blueprint
        if event.kind in (APPLIED, DELETED):
            failures.pop(event.blueprint, None)
        elif event.kind == FAILED:
            failures.setdefault(event.blueprint or last, event)
        elif event.kind == STARTED:
            failures = {i: f for i, f in failures.items() if f.instance != event.instance}
    return {i: failure for i, failure in failures.items() if i and i not in present}


def not_started(events: Iterable[Event]) -> dict[str, Event]:
    """Artifact -> its last failure, for slices that have not started on that node since then."""
    found: dict[str, Event] = {}
    for event in _in_order(events):
        if event.kind == FAILED:
            found[event.artifact] = event
        elif event.kind == STARTED and event.instance in [e.instance for e in found.values()]:
            del found[event.artifact]
    return found


def lasting_failures(events: Iterable[Event]) -> list[Event]:
    """For each slice that the product does not try to start again, the last failure."""
    return [e for e in not_started(events).values() if not e.is_retried]


def faults_in(events: Iterable[Event]) -> list[Event]:
    """Failures that are no races. A slice that cannot start makes others lose races, too."""
    return lasting_failures(event for event in events if not event.is_race)


def short_reason(text: str) -> str:
    """The cause in the product's reason, which may be a Java stack trace on one line."""
    causes: list[str] = FRAMES.sub("", text).split("Caused by: ")
    head = RETRYABLE if len(causes) > 1 and text.startswith(RETRYABLE) else ""
    return head + WRAPPING.sub("", " ".join(causes[-1].split()))[:LONGEST] or "no reason given"
