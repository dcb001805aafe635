# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notes who asks GET /ready, and tells load balancers from other callers.

A balancer reports its state, as HAProxy can, or has the user agent of one. Any other caller with a
steady rate is only a guess: playbooks wait for it, but it stops none.
"""

from __future__ import annotations

import math
import re
import threading
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from aether.basics.errors import AetherError
from aether.cluster.members.balancers import DOWN, UP, Balancer
from aether.host.notes.notes import BALANCERS
from aether.saving import stored
from aether.saving.versions import MOST

# User agents of people, scripts and monitoring.
NO_BALANCER = re.compile(
    r"curl|wget|httpie|mozilla|python|ansible|blackbox|prometheus|check_http|zabbix|uptime|datadog",
    re.IGNORECASE,
)
# Those of AWS, Google Cloud, Azure, Envoy and NGINX Plus.
BALANCER = re.compile(r"ELB-HealthChecker|GoogleHC|Load Balancer Agent|Envoy/HC|nginx/")
WHOLE_WEIGHT = re.compile(r"\bweight=([1-9]\d*)/\1\b")  # its own, and that of all servers in use
# Seconds.
SHORTEST_INTERVAL = 0.1  # checks that have queued up during a restart count once
LONGEST_INTERVAL = 125.0
LONGEST_GUESSED_INTERVAL = 35.0
ASSUMED_INTERVAL = 10.0  # until it is measured
FORGOTTEN_AFTER = 24 * 3600.0

JITTER = 0.15  # part of the interval
SCHEDULES = 2  # a caller may check for two backends, each at its own time


@dataclass
class Caller:
    asked_at: float
    interval: float = 0.0  # 0 while it is not known as a balancer
    passed: bool = False
    in_a_row: int = 0
    state: str = ""
    is_guessed: bool = False
    has_whole_weight: bool = False
    gaps: list[float] = field(default_factory=list)

    def note(self, now: float, passed: bool, state: str) -> None:
        gap = now - self.asked_at
        if self.in_a_row:
            if gap < SHORTEST_INTERVAL and (passed, state) == (self.passed, self.state):
                return
            self.gaps = [*self.gaps[-SCHEDULES:], gap]
        was_cut_off = self.interval and not self.as_balancer("", now).is_checking
        self.in_a_row = self.in_a_row + 1 if passed == self.passed and not was_cut_off else 1
        longest = LONGEST_GUESSED_INTERVAL if self.is_guessed else LONGEST_INTERVAL
        self.interval = steady_interval(self.gaps, longest) or self.interval
        if state and self.gaps and not self.interval:
            self.interval = ASSUMED_INTERVAL
        self.asked_at = now
        self.passed = passed
        self.state = state

    def as_balancer(self, name: str, now: float) -> Balancer:
        return Balancer(
            name,
            self.interval,
            silent_for=round(now - self.asked_at, 2),
            passed=self.passed,
            in_a_row=self.in_a_row,
            state=self.state,
            is_guessed=self.is_guessed,
            has_whole_weight=self.has_whole_weight,
        )


class CheckRecord:
    """Balancers whose last check has failed are kept on disk: they are missed after a reboot."""

    def __init__(self, folder: str):
        self._path = Path(folder, BALANCERS)
        self._lock = threading.Lock()
        self._stored: dict[str, float] = {}
        with suppress(OSError, ValueError, AetherError):
            self._stored = stored.load(self._path, {"intervals": {str: float}}, 1)["intervals"]
        now = time.monotonic()
        self._callers = {name: Caller(now, interval) for name, interval in self._stored.items()}

    def note(self, address: str, agent: str, haproxy_state: str, passed: bool) -> None:
        """Note one check. ``haproxy_state``: the header of ``http-check send-state``, or empty."""
        state = {"UP": UP, "DO": DOWN, "NO": DOWN}.get(haproxy_state[:2], "")  # DOWN, NOLB
        if NO_BALANCER.search(agent) and not state:
            return
        name = caller_name(address, agent, haproxy_state)
        with self._lock:
            now = time.monotonic()
            caller = self._callers.setdefault(name, Caller(now))
            caller.is_guessed = not (state or BALANCER.match(agent))
            caller.has_whole_weight = bool(WHOLE_WEIGHT.search(haproxy_state))
            caller.note(now, passed, state)
            self._forget(now)
            self._store()

    def balancers(self) -> list[Balancer]:
        with self._lock:
            now = time.monotonic()
            callers = sorted(self._callers.items())
            return [caller.as_balancer(name, now) for name, caller in callers if caller.interval]

    def _forget(self, now: float) -> None:
        """Bound the record. Other callers make room before balancers do."""
        recent = [
            item for item in self._callers.items() if now - item[1].asked_at < FORGOTTEN_AFTER
        ]
        recent.sort(key=lambda item: (bool(item[1].interval), item[1].asked_at))
        self._callers = dict(recent[-MOST:])

    def _store(self) -> None:
        turned_away = {
            name: caller.interval
            for name, caller in self._callers.items()
            if caller.interval and not (caller.passed or caller.is_guessed)
        }
        if turned_away.keys() != self._stored.keys():
            self._stored = turned_away
            with suppress(OSError):  # a full disk must not fail the health check
                stored.write(self._path, {"intervals": turned_away})


def steady_interval(gaps: list[float], longest: float) -> float:
    """Seconds after which the gaps between checks repeat. 0 if they do not, or too late."""
    for length in range(1, len(gaps)):
        interval = sum(gaps[-length:])
        repeats = math.isclose(gaps[-1], gaps[-1 - length], rel_tol=JITTER)
        if repeats and interval <= longest:
            return round(interval, 2)
    return 0.0


def caller_name(address: str, agent: str, haproxy_state: str) -> str:
    """Its address, with HAProxy's backend or the product in its user agent."""
    address = address.removeprefix("::ffff:")
    label = re.search(r"name=([\w.:-]{1,40})", haproxy_state) or re.match(r"([\w-]{1,40})", agent)
    return f"{address} ({label[1]})" if label else address
