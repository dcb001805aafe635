# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""graceful-restart: restart 5 members behind a load balancer, by the play and by a script.

Simulated nodes at the product's speed, under the conditions of production.py. The slice has three
instances, so each side drains four members that run it, and an empty one.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from byhand import script_seconds
from production import USER, Production, Side, compare, require
from task_times import play_seconds

ROUNDS = 1
FIVE = ["n1", "n2", "n3", "n4", "n5"]
INSTANCES = 3
BALANCER_DELAY = 4  # seconds; the default, given to both sides


def measure(say: Callable[[str], None], profile: bool = False) -> dict:
    rounds = []
    with TemporaryDirectory() as folder, Production("bench-graceful", FIVE, Path(folder)) as lab:
        lab.variables["aether_balancer_delay"] = BALANCER_DELAY
        lab.go_live(FIVE, INSTANCES)
        play = partial(play_seconds, lab, "rolling_restart", FIVE, profile)
        arguments = (str(BALANCER_DELAY), *FIVE)
        script = partial(script_seconds, lab, "graceful_restart.sh", *arguments, user=USER)
        for number in range(1, ROUNDS + 1):
            say(f"round {number} of {ROUNDS}: the play")
            by_play = restart(lab, play)
            say(f"round {number} of {ROUNDS}: the script")
            rounds.append((by_play, restart(lab, script)))
    return compare(rounds)


def restart(lab: Production, run: Callable[[], float]) -> Side:
    """Run one side under traffic, and check that it has done the job."""
    before = {host: lab.started(host) for host in FIVE}
    with lab.clients(FIVE) as clients:
        seconds = run()
    for host in FIVE:
        require(lab.started(host) != before[host], f"{host} has not restarted.")
    lab.require_serving(FIVE, INSTANCES)
    return Side(seconds, clients.failed)
