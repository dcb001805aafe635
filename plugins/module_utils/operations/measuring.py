# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measures the load of members: reads their counters several times within a window."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from ..api.client import EndpointTrouble
from ..cluster.load.counters import Counters
from ..cluster.load.member_load import Load, Machine, Reading, in_window
from ..cluster.look import Look
from ..cluster.model import Trouble
from .session import Session

SHORT_WINDOW = 1.0  # seconds, for operations whose job is not to measure
SECOND_WINDOW = 8.0  # seconds


def measure(
    session: Session,
    look: Look,
    ids: Sequence[str],
    machines: Mapping[str, Machine],
    window: float = SHORT_WINDOW,
    periods: int = 1,
) -> list[Load]:
    """Read each member at the start, and after each of the equal periods of ``window`` seconds."""
    asked = [node for node in ids if look.view(node)]
    watch = partial(_readings, session, window / periods, periods)
    readings = dict(zip(asked, session.client.ask_all(watch, asked)))
    absent = [Reading(trouble=Trouble("down", "no endpoint answers."))]
    return [in_window(node, readings.get(node, absent), machines.get(node)) for node in ids]


def measure_again(session: Session, look: Look, first: Sequence[Load]) -> list[Load]:
    """Measure for longer, so that a short peak does not count."""
    machines = {load.node: load.machine for load in first if load.machine}
    second = measure(session, look, [load.node for load in first], machines, SECOND_WINDOW)
    return [_without_peak(before, after) for before, after in zip(first, second)]


def _without_peak(first: Load, second: Load) -> Load:
    """The host was measured during the node's peak, which must not pass for other processes."""
    if second.cpu is None:
        return first
    if second.machine is None or second.other_cpu <= first.other_cpu:
        return second
    return replace(second, machine=replace(second.machine, cpu=second.cpu + first.other_cpu))


def _readings(session: Session, pause: float, periods: int, node: str) -> list[Reading]:
    readings: list[Reading] = []
    while len(readings) <= periods:
        if readings:
            time.sleep(pause)
        try:
            readings.append(_reading(session, node))
        except EndpointTrouble as error:
            readings.append(Reading(trouble=error.trouble))
            if error.trouble.kind == "hanging":  # each further try would take as long
                break
    return readings


def _reading(session: Session, node: str) -> Reading:
    gauges = session.ask(node, session.dialect.read_load)
    if gauges["node"] != node:
        raise EndpointTrouble("not_aether", f"it answers as {gauges['node']}.")
    return Reading(
        counters=_counters(session, node),
        heap=_known(gauges["heap"]),
        heap_max=_known(gauges["heap_max"]),
    )


def _counters(session: Session, node: str) -> Counters | None:
    """None if they are unreadable. The host's measurement can still prevent an overload."""
    try:
        counters: Counters = session.ask(node, session.dialect.read_counters)
    except EndpointTrouble as error:
        if error.trouble.kind in ("hanging", "down"):
            raise
        return None
    return counters


def _known(value: float | None) -> float | None:
    """A JVM answers -1 for an unknown value."""
    return None if value is None or value < 0 else value
