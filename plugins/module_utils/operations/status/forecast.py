# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` and ``capacity`` say about how long a cluster with data lasts."""

from __future__ import annotations

from collections.abc import Mapping

from ...basics.findings import Finding
from ...cluster.load.growth import HORIZON, MOST_KEYS, Forecast, forecasts
from ...saving.versions import Report

HOUR, DAY = 3600.0, 86400.0
SOON = DAY  # the alert AetherRestartDue has the same limit
REMEDY = "A full_restart empties that, and keeps the data."


def forecasts_in(reports: Mapping[str, Report]) -> dict[str, Forecast]:
    return forecasts({member: report.growth for member, report in reports.items() if report.growth})


def forecast_lines(reports: Mapping[str, Report]) -> list[str]:
    """Say what runs out first. Empty if nothing grows."""
    sentence = _first_end(reports, HORIZON)
    return [f"{sentence} {REMEDY}"] if sentence else []


def of_forecasts(reports: Mapping[str, Report]) -> list[Finding]:
    sentence = _first_end(reports, SOON)
    return [Finding("restart_due", sentence, remedy=REMEDY)] if sentence else []


def _first_end(reports: Mapping[str, Report], within: float) -> str:
    ending = [(f.seconds, member, f) for member, f in forecasts_in(reports).items()]
    if not ending or min(ending)[0] >= within:
        return ""
    seconds, member, forecast = min(ending)
    what = f"the heap of {member} is full"
    if forecast.dht < forecast.heap:
        what = f"the DHT of {member} reaches {MOST_KEYS:,} keys, and overloads it,"
    return f"At the present rate of writes, {what} in {_in_words(seconds)}."


def _in_words(seconds: float) -> str:
    if seconds >= 2 * DAY:
        return f"about {seconds / DAY:.0f} days"
    if seconds >= 2 * HOUR:
        return f"about {seconds / HOUR:.0f} hours"
    return f"about {seconds / 60:.0f} minutes" if seconds >= 120 else "less than two minutes"
