# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a change takes over from an earlier run that has not come to its end."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ...basics.errors import AetherError
from ...basics.times import seconds_of
from ...cluster.look import Look
from ...cluster.plan import Plan

Host = Mapping[str, Any]

# Seconds. The window opens every day, so a restart that is older has been given up.
NOTE_LASTS = 7 * 24 * 3600.0


def seconds_since(text: str) -> float:
    """Seconds from a time such as 2026-01-31T12:00:00Z until now; 0 for an empty text."""
    try:
        return max(0.0, time.time() - seconds_of(text)) if text else 0.0
    except ValueError:
        sentence = "aether_since is '%s'. Write a time in UTC such as 2026-01-31T12:00:00Z."
        raise AetherError("bad_input", sentence % text) from None


def restart_began(since: str, hosts: Sequence[Host], look: Look) -> str:
    """Members that have started since then do not restart again. Empty for a new restart.

    ``since``: from the user. When ``aether_window`` ends a restart, the host of the next member
    gets a note. It counts for a run with that host, until that member has started again.
    """
    notes = []
    for host in hosts:
        noted = host["seen"].get("restart_since") if host["in_play"] else ""
        with suppress(ValueError):  # a damaged note: every member restarts
            uptime = look.uptimes.get(host["id"], 0.0)
            if noted and 0 <= time.time() - seconds_of(noted) <= min(uptime, NOTE_LASTS):
                notes.append(noted)
    return since or max(notes, default="")


def with_trial(plan: Plan, hosts: Sequence[Host], seconds: float) -> Plan:
    """The plan with the trial of one member: the first that restarts, if others follow it.

    In an upgrade that goes on, nothing shows whether the only member with the new release has
    passed. So it is tried before the next one stops. A second one has the release after a trial.
    """
    restarts = [step for step in plan.steps if step.action == "restart"]
    starts = {step.node for step in plan.steps if step.action == "join"}
    upgraded = [
        host["id"]
        for host in hosts
        if plan.change == "upgrade" and host["seen"].get("release") == host["wanted_release"]
        if host["seen"].get("active") or host["id"] in starts
    ]
    if not seconds or not restarts or len(upgraded) > 1 or len(restarts) + len(upgraded) < 2:
        return plan
    first = restarts[0]
    untried = next((node for node in upgraded if node != first.node), "")
    tried = replace(first, trial=seconds, untried=untried)
    return replace(plan, steps=tuple(tried if step is first else step for step in plan.steps))
