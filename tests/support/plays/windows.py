# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Maintenance windows that are open or closed now."""

from __future__ import annotations

from datetime import datetime, timedelta, timezone

NOW = datetime.now(timezone.utc)


def hours_from(begins, ends):
    """A window that begins and ends so many hours from now."""
    times = [(NOW + timedelta(hours=hours)).strftime("%H:%M") for hours in (begins, ends)]
    return "%s-%s UTC" % tuple(times)


CLOSED, OPEN = hours_from(2, 4), hours_from(-2, 2)


def hostvars(**variables):
    """Three members restart. Each host has the plan, as run_once registers it."""
    steps = [
        dict(number=n, play=1, host=i, node=i, action="restart", new=False, running=list("abc"))
        for n, i in enumerate("bca", 1)
    ]
    plan = {"at": 1.0, "change": "restart", "since": "2026-07-01T22:00:00Z", "steps": steps}
    return {i: dict(variables, aether__plan={"plan": plan}) for i in "abc"}
