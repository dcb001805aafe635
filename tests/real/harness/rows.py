# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""All rows by their names, and the random series of them."""

from __future__ import annotations

import random
import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial

from . import changes, deployment, faults, life, next_release, plays, stress
from .applications import KINDS
from .bed import Bed
from .data import api_streams, forecast, old_logs, outages, restarts
from .row import Row

Action = Callable[[Row], None]
QUIET_SECONDS = 10
SMALLEST = 3
KILLABLE = ("grow", "shrink", "shrink-leader", "restart", "replace")
FAULTS = ("kill", "kill-leader", "host-reboot", "killed-playbook", "full-disk", "thaw", "hang")
IN_SERIES = (*KILLABLE, *FAULTS)


def quiet(row: Row) -> None:
    with row.timed():
        time.sleep(QUIET_SECONDS)
    row.wait_until_whole()


def any_playbook(row: Row, playbook: str) -> None:
    row.step(playbook)


def killed_playbook(row: Row) -> None:
    changes.run_killed(row, row.options.change, row.options.after)


# These have their own client.
WITH_DATA: dict[str, Action] = {
    "data": outages.quiet,
    "power-cut": outages.power_cut,
    "power-cut-twice": outages.power_cut_twice,
    "power-cut-twice-early": partial(outages.power_cut_twice, is_early=True),
    "api-stream": api_streams.power_cut_with_api_stream,
    "cut-log": outages.power_cut_with_cut_log,
    "make-old": old_logs.make_old,
    "old-log": old_logs.power_cut_with_old_log,
    "heap": outages.heap,
    "forecast": forecast.forecast,
    "new-secret": restarts.new_secret,
    "killed-restart": restarts.killed_restart,
    "killed-restart-early": partial(restarts.killed_restart, is_early=True),
    "upgrade": restarts.upgrade,
    "recover": restarts.recover,
    "off-site": restarts.off_site,
}
ROWS: dict[str, Action] = {
    **{name: partial(changes.run_change, name=name) for name in changes.CHANGES},
    "deploy": partial(deployment.deploy, applications=KINDS),
    "deploy-echo": partial(deployment.deploy, applications=["test-echo"]),
    "deploy-entity": partial(deployment.deploy, applications=["test-entity"]),
    "deploy-topic": partial(deployment.deploy, applications=["test-durable-topic"]),
    "refused-upgrade": next_release.refused_upgrade,
    "switchover": next_release.switchover,
    "status": partial(any_playbook, playbook="status"),
    "verify": partial(any_playbook, playbook="verify"),
    "roles": partial(any_playbook, playbook=plays.ROLES_PLAYBOOK),
    "drain": life.drain,
    "record": life.record,
    "lower-logging": life.lower_logging,
    "scale": life.scale,
    "save": life.save,
    "undeploy-and-restore": life.undeploy_and_restore,
    "uninstall": life.uninstall,
    "quiet": quiet,
    "kill": faults.kill,
    "kill-leader": partial(faults.kill, is_leader=True),
    "host-reboot": faults.host_reboot,
    "renewal": faults.renewal,
    "minority": faults.minority,
    "killed-playbook": killed_playbook,
    "two-crashes": stress.two_crashes,
    "crash-in-growth": stress.crash_in_growth,
    "full-disk": stress.full_disk,
    "thaw": stress.thaw,
    "hang": stress.hang,
    "restart-by-hand": stress.restart_by_hand,
    **WITH_DATA,
}


def fits(name: str, size: int, largest: int) -> bool:
    if name == "grow":
        return size < largest
    return size > SMALLEST or not name.startswith("shrink")


def series(
    bed: Bed, chance: random.Random, count: int, names: Sequence[str], largest: int
) -> Iterator[tuple[str, Action]]:
    """Choose each row when the one before has ended, among those that fit the cluster's size."""
    for _ in range(count):
        possible = [name for name in names if fits(name, len(bed.state.members), largest)]
        name = chance.choice(possible)
        if name == "killed-playbook":
            killable = [other for other in possible if other in KILLABLE] or ["restart"]
            change, seconds = chance.choice(killable), chance.randint(5, 60)
            yield name, partial(changes.run_killed, name=change, seconds=seconds)
        else:
            yield name, ROWS[name]
