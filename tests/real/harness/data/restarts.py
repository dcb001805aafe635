# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows with data in which a playbook starts a new cluster."""

from __future__ import annotations

import shutil
import socket
import time
from collections.abc import Callable
from pathlib import Path

from .. import changes, nodes, plays, proxy
from ..access import secret
from ..bed import COPY_FOLDER, Bed, RowFailed
from ..changes import CONSENT
from ..next_release import use_next_jar
from ..row import Row
from .trial import Trial, trial_of

DOWNTIME_GOAL = 60  # seconds
MAY_LOSE = 60  # seconds that the off-site copy may be behind


def new_secret(row: Row) -> None:
    bed, state = row.bed, row.bed.state
    secrets = {
        "aether_previous_cluster_secret": secret(state.secret_number),
        "aether_cluster_secret": secret(state.secret_number + 1),
    }
    with trial_of(row) as trial:
        plays.write_inventory(bed, state.members, {}, more=secrets)
        try:
            _play(row, "full_restart", *CONSENT)
            state.secret_number += 1
            bed.save()
        finally:
            plays.write_inventory(bed, state.members, {})
        trial.wait_after_outage(DOWNTIME_GOAL)
        proxy.start(bed)  # with the new CA


def upgrade(row: Row) -> None:
    with trial_of(row) as trial:
        use_next_jar(row, True)
        try:
            _play(row, "upgrade", *CONSENT)
        except RowFailed:
            use_next_jar(row, False)
            raise
        trial.wait_after_outage()


def killed_restart(row: Row, is_early: bool = False) -> None:
    """Kill full_restart when the new cluster has a leader, or when the old nodes have ended."""
    bed = row.bed
    with trial_of(row) as trial:
        old = nodes.processes(bed)

        def is_time() -> bool:
            return not old & nodes.processes(bed) and (is_early or nodes.has_leader(bed))

        with row.timed("killed_after"):
            code = row.play("full_restart", *CONSENT, kill_when=is_time)
        if code >= 0:
            raise RowFailed(f"full_restart ended with {code} before it was killed")
        _play(row, "full_restart", *CONSENT)
        trial.wait_after_outage()


def recover(row: Row) -> None:
    """All hosts lose their power, and the leader's never returns. A new host takes its place."""
    bed = row.bed
    with trial_of(row) as trial:
        members = changes.with_new(row, 1)
        lost = nodes.leader(bed)
        lost_host = members.pop(lost)
        left = [host for host in trial.hosts if host != lost_host]
        trial.write_for()
        trial.cut_power()
        bed.abandon(lost_host)
        booted_at = trial.boot(left)
        _use_members(bed, members)
        row.wait_for(_fault_of_ssh(bed, left), pause=0.2)
        removal = ["-e", f"aether_remove={lost}", "-e", "aether_remove_dead=true"]
        _play(row, "recover", *removal, *CONSENT)
        trial.wait_until_back("back_after", booted_at)
        row.figures["lost_member"] = lost


def off_site(row: Row) -> None:
    """All hosts are lost. Three new ones get the newest copy that a keeper has made."""
    bed, state = row.bed, row.bed.state
    with trial_of(row) as trial:
        if not state.has_copy:
            state.has_copy = True
            _use_members(bed, state.members)
            row.play("keeper")
        trial.may_lose = MAY_LOSE
        trial.write_for(MAY_LOSE + 5)  # else a copy from before this row would do
        row.wait_for(lambda: "" if _copies(bed, trial.hosts) else "no keeper has made a copy")
        trial.cut_power()
        trial.client.stop()
        path = _fetch_newest_copy(trial)
        for host in trial.hosts:
            bed.abandon(host)
        state.members = {}
        _use_members(bed, changes.with_new(row, 3))
        began = time.time()
        with row.timed("site_seconds"):
            row.play("site")
        _play(row, "restore_state", "-e", f"aether_state_path={path}")
        trial.wait_until_ready()
        row.figures["back_after"] = round(time.time() - began, 1)


def _play(row: Row, playbook: str, *arguments: str) -> None:
    with row.timed():
        row.play(playbook, *arguments)


def _use_members(bed: Bed, members: dict[str, str]) -> None:
    bed.state.members = members
    bed.save()
    plays.write_inventory(bed, members, {})


def _fault_of_ssh(bed: Bed, hosts: list[str]) -> Callable[[], str]:
    def accepts_ssh(host: str) -> bool:
        with socket.socket() as connection:
            connection.settimeout(1)
            return connection.connect_ex((bed.pool.ip(host), 22)) == 0

    return lambda: "" if all(map(accepts_ssh, hosts)) else "a host has not booted"


def _copies(bed: Bed, hosts: list[str]) -> list[Path]:
    """Return the copies that have a manifest. Together, the hosts' folders stand for one mount."""
    folders = [bed.disk(host) / COPY_FOLDER.lstrip("/") for host in hosts]
    return [path.parent for folder in folders for path in folder.glob("[!.]*/manifest.json")]


def _fetch_newest_copy(trial: Trial) -> Path:
    """Bring it to the controller, and return its path there."""

    def written_at(copy: Path) -> float:
        return max(path.stat().st_mtime for path in copy.rglob("*"))

    row = trial.row
    newest = max(_copies(row.bed, trial.hosts), key=written_at)
    row.figures["copy_age"] = round(trial.fault_at - written_at(newest), 1)
    return Path(shutil.copytree(newest, row.bed.memory / "copies" / row.log.stem / newest.name))
