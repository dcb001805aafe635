# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the leader does about slices that do not start (docs/product.md 6)."""

from __future__ import annotations

from typing import Any

from .settings import RUNBOOK

FIRST_RETRY, LAST_RETRY = 1.0, 16.0
PASSING = "Resource temporarily unavailable: disk: Slice activation failed (simulated)"
REASON = (
    "Unexpected slice loading error: java.lang.reflect.InvocationTargetException\n"
    "\tat java.base/java.lang.reflect.Method.invoke(Method.java:565)\n"
    "Caused by: java.lang.IllegalStateException: Slice activation failed (simulated)\n"
    "\tat org.example.Slice.start(Slice.java:33)\n\t... 13 more\n"
)
NO_ENDPOINT = "No endpoint found for org.example:called:1.0.0/ask"
NOT_IN_STORE = "Slice %s state is ACTIVATE but not found in SliceStore"


class Failing:
    """``never``: slices that stay away until their blueprint is applied or the leader changes."""

    def __init__(self, node):
        self.node = node
        self.forget()

    def forget(self) -> None:
        """A new leader knows nothing of what the former one began."""
        self.never: set[str] = set()
        # Blueprint -> its slices, and whether each has run.
        self._starting: dict[str, dict[str, bool]] = {}
        self._twice: set[str] = set()  # blueprints that were applied again while they started
        self._retries: dict[str, int] = {}
        self._not_before: dict[str, float] = {}

    def reason(self, artifact: str) -> str:
        """Why an instance does not start; empty if it does."""
        switches = self.node.switches
        if switches.slice_fail and switches.slice_fail in artifact:
            return REASON
        return PASSING if switches.slice_retry and switches.slice_retry in artifact else ""

    def race(self, artifact: str) -> str:
        """Why a sound instance fails now; empty if it does not."""
        switches = self.node.switches
        if switches.early_activations > 0 and switches.early_slice in artifact:
            switches.early_activations -= 1
            return NO_ENDPOINT
        return ""

    def unloads(self, artifact: str) -> bool:
        """The runbook's API shows a failed instance until the cause is gone."""
        return self.node.settings.api != RUNBOOK or not self.reason(artifact)

    def may_start(self, artifact: str) -> bool:
        return artifact not in self.never and self.node.now() >= self._not_before.get(artifact, 0)

    def applied(self, blueprint: str, artifacts: list[str]) -> None:
        self._twice.discard(blueprint)
        if set(self._starting.get(blueprint, ())) == set(artifacts):
            self._twice.add(blueprint)
        self._starting[blueprint] = dict.fromkeys(artifacts, False)
        self.never -= set(artifacts)

    def started(self, artifact: str) -> None:
        for blueprint, slices in list(self._starting.items()):
            if artifact in slices:
                slices[artifact] = True
            if all(slices.values()):
                del self._starting[blueprint]

    def failed(self, artifact: str, reason: str) -> None:
        if self.node.settings.api == RUNBOOK:
            return
        if reason != PASSING:
            self.never.add(artifact)
            return
        tried = self._retries[artifact] = self._retries.get(artifact, 0) + 1
        pause = min(FIRST_RETRY * 2 ** (tried - 1), LAST_RETRY)
        self._not_before[artifact] = self.node.now() + self.node.t(pause)

    def removed(self) -> dict[str, Any]:
        """The changes that remove blueprints of which a slice cannot start, with all slices."""
        changes: dict[str, Any] = {}
        for blueprint, slices in list(self._starting.items()):
            if self.never & set(slices):
                del self._starting[blueprint]
                if blueprint in self._twice:  # it goes back to the same one
                    self.never -= set(slices)
                if self.node.switches.slice_stays or blueprint in self._twice:
                    continue
                changes["blueprint/" + blueprint] = None
                changes.update({"target/" + artifact: None for artifact in slices})
        return changes
