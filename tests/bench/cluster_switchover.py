# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""switchover: move the traffic from 3 members to 3 new ones, by the play and by a script.

Simulated nodes at the product's speed, under the conditions of production.py. Each side builds its
target on empty hosts. The play's target is the script's source.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from byhand import script_seconds
from inventories import as_json
from production import ROUTE, USER, Production, Side, compare, require
from task_times import play_seconds

ROUNDS = 1
BLUE = ["n1", "n2", "n3"]
GREEN = ["n4", "n5", "n6"]
THIRD = ["n7", "n8", "n9"]
HOSTS = BLUE + GREEN + THIRD
INSTANCES = 2
OBSERVE_SECONDS = 30  # the default, given to both sides


def measure(say: Callable[[str], None], profile: bool = False) -> dict:
    rounds = []
    for number in range(1, ROUNDS + 1):
        with TemporaryDirectory() as folder, Production("bench-switch", HOSTS, Path(folder)) as lab:
            lab.go_live(BLUE, INSTANCES)
            say(f"round {number} of {ROUNDS}: the play")
            by_play = switch(lab, BLUE, GREEN, partial(run_play, lab, profile))
            for host in BLUE:  # their keepers would take processor time from the script
                lab.pool.kill(host)
            say(f"round {number} of {ROUNDS}: the script")
            rounds.append((by_play, switch(lab, GREEN, THIRD, partial(run_script, lab))))
    return compare(rounds)


def run_play(lab: Production, profile: bool) -> float:
    lab.write_inventory = as_blue_and_green
    lab.variables["aether_observe_seconds"] = OBSERVE_SECONDS
    given = {"aether_from": "blue", "aether_to": "green", "aether_yes": True}
    return play_seconds(lab, "switchover", BLUE + GREEN, profile, given=given)


def run_script(lab: Production) -> float:
    arguments = (str(OBSERVE_SECONDS), ROUTE, ",".join(GREEN), ",".join(THIRD))
    return script_seconds(lab, "cluster_switchover.sh", *arguments, user=USER)


def as_blue_and_green(groups: dict, stem: Path) -> Path:
    """Write an inventory in which the hosts of aether_nodes are two clusters."""
    nodes = groups["aether_nodes"]
    inventory = {"all": {"vars": nodes["vars"]}}
    for group, hosts in (("blue", BLUE), ("green", GREEN)):
        own = {host: nodes["hosts"][host] for host in hosts}
        inventory[group] = {"hosts": own, "vars": {"aether_group": group}}
    return as_json(inventory, stem)


def switch(lab: Production, source: list[str], target: list[str], run: Callable[[], float]) -> Side:
    """Run one side under traffic, and check that it has done the job."""
    with lab.clients(source + target) as clients:
        seconds = run()
    for host in source:
        require(not lab.runs(host), f"{host} of the source still runs.")
        require(not lab.passes_health_check(host), f"{host} of the source still gets traffic.")
    lab.require_serving(target, INSTANCES)
    return Side(seconds, clients.failed)
