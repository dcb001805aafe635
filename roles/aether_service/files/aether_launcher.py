# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts each process of a member under a fresh id. The node's unit runs it.

    aether_launcher.py prepare NAME    waits until the node may start, and chooses id and peers
    aether_launcher.py watch NAME      ends the node if it gets no seat, or answers wrongly
    aether_launcher.py stop NAME       lets a stop by hand wait until the cluster bears it

``cluster/members/launch_rules.py`` has the rules. The working folder is the node's data folder.
"""

from __future__ import annotations

import os
import shutil
import sys
import time
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from aether.archive.inheritance import PACKED, check_packed, unpack
from aether.archive.processes import Process
from aether.cluster.members import launch_rules as rules
from aether.cluster.members.ids import name_in
from aether.cluster.members.launch_rules import Launch, Report, Wait
from aether.host.installed.key_files import SECRET, with_key_files
from aether.host.installed.launcher_files import Invitation, LauncherFiles, Listed, sockets_of
from aether.host.notes.notes import BOOTED, STOPPING
from launcher.by_hand import wait_for_return, wait_for_turn
from launcher.data import Data
from launcher.history import History
from launcher.members import Members
from launcher.node import Node, say
from launcher.reforming import reforming
from launcher.watching import watch

# Seconds
PAUSE = 0.5
LONG_PAUSE = 3.0  # once it has waited for a while
PATIENCE = 60.0
INVITED_FOR = 600.0
LEAST_FREE = 16 * 2**20  # bytes; on a full disk, the logs of a new process would stop again


class Launcher:
    def __init__(self, name: str, files: LauncherFiles, history: History, members: Members):
        self.name = name
        self.files = files
        self.history = history
        self.members = members
        self.data = Data(history.folder, files.folder.parent / "current/aether-node.jar")

    def prepare(self, may_wait: bool = True, was_stopped: bool = False) -> Launch:
        """Wait until the node may start, and note its id as used. Otherwise raises Wait."""
        invitation = self.files.invitation()
        is_invited = self.history.accept(invitation.at)
        may_wait = may_wait or is_invited
        is_blameless = was_stopped or not may_wait  # the last process has not ended by itself
        if self.history.failures and is_blameless:
            self.history.forget_failures()
        if seconds := rules.backoff(self.history.failures):
            say(f"{self.name} waits {seconds:.0f} s, because its last start has failed.")
            time.sleep(seconds)
        founders = invitation.founders if is_invited else ()
        choose = self._wait_for_launch if may_wait else self._choose
        launch = choose(Invitation(invitation.at, founders))
        self._prepare_data(launch)
        self.history.note_start(launch, is_supervised=bool(founders))
        self.data.seed.unlink(missing_ok=True)
        role = "a founder with" if launch.founds else "a joiner of"
        say(f"{self.name} starts as {launch.node_id}, {role} {', '.join(launch.voters)}.")
        return launch

    def _prepare_data(self, launch: Launch) -> None:
        names = sorted({self.name, *map(name_in, launch.voters)})
        if not launch.founds:
            generation = self.members.generation(self.files.members(), {*names} - {self.name})
            inherit = partial(self._inherit, launch.voters)
            if count := self.data.prepare_joiner(launch.node_id, names, generation, inherit):
                say(f"{self.name} has got the logs of {count} partitions from their owners.")
        elif count := self.data.prepare_founder(launch.node_id, names):
            say(f"{self.name} has got {count} partitions from the archive.")

    def _inherit(self, holders: Sequence[str], successor: Process) -> None:
        """Take each log from its owner, or else from the first node that has it.

        The member starts without a log that it cannot get, because the majority may need it.
        """
        listed = {member.name: member for member in self.files.members()}
        owners = self.members.owners(holders)
        packed = successor.folder / PACKED
        for holder in (node_id for node_id in holders if name_in(node_id) in listed):
            of_others = {name for name, owner in owners.items() if owner != holder}
            without = of_others | {place.identity for place in successor.places()}
            try:
                self.members.fetch_logs(listed[name_in(holder)], holder, without, packed)
                check_packed(packed)
            except OSError as error:
                say(f"{self.name} gets no logs from {holder}: {error}")
            else:
                unpack(packed, successor)

    def _wait_for_launch(self, invitation: Invitation) -> Launch:
        began = time.monotonic()
        reason = ""
        while True:
            try:
                return self._choose(invitation)
            except Wait as wait:
                if str(wait) != reason:
                    reason = str(wait)
                    say(f"{self.name} waits: {reason}.")
            time.sleep(PAUSE if time.monotonic() - began < PATIENCE else LONG_PAUSE)

    def _choose(self, invitation: Invitation) -> Launch:
        """Raises Wait."""
        rules.check_armed(self.files.is_held())
        used = self.history.used_ids()
        for founder in invitation.founders:
            node_id = founder.partition(":")[0]
            if name_in(node_id) == self.name and node_id not in used:
                return Launch(node_id, invitation.founders)

        listed = self.files.members()
        reports = self.members.reports(listed)
        if not any(report.voters for report in reports):
            return self._reform(listed, reports, used)
        is_recent = abs(time.time() - invitation.at) < INVITED_FOR
        launch = rules.joining(self.name, reports, used, is_recent or self.history.has_had_seat)
        self.history.supersede({node_id for report in reports for node_id in report.states})
        if shutil.disk_usage(self.history.folder).free < LEAST_FREE:
            raise Wait(f"the disk of {self.history.folder} is full")
        return launch

    def _reform(self, listed: list[Listed], reports: list[Report], used: list[str]) -> Launch:
        """Return the start of a founder that has got the data. Raises Wait."""
        may_form = partial(self.members.keepers_allow_forming, listed)
        launch = reforming(self.name, sockets_of(listed), reports, used, may_form)
        try:
            self.members.fetch_seed(listed[0], self.data.seed)
        except OSError as error:
            raise Wait(f"it does not get the cluster's data ({error})") from None
        return launch


def prepare(launcher: Launcher, runtime: Path) -> int:
    """Return the exit code. If the start gives up, systemd ends its boot, and tries again."""
    is_boot = not (runtime / BOOTED).exists()
    (runtime / BOOTED).touch()
    was_stopped = (runtime / STOPPING).exists()
    try:
        launch = launcher.prepare(may_wait=not is_boot, was_stopped=was_stopped)
    except Wait as wait:
        say(f"{launcher.name} waits: {wait}. The service tries again.")
        return os.EX_TEMPFAIL
    lines = [f"{key}={value}\n" for key, value in launch.variables().items()]
    (runtime / "launch.env").write_text("".join(lines), encoding="utf-8")
    return 0


def main(command: str, name: str) -> int:
    folder = Path(__file__).resolve().parent
    runtime = Path(os.environ["RUNTIME_DIRECTORY"])
    files = LauncherFiles(str(folder.parent))
    history = History(Path.cwd())
    members = Members(with_key_files(os.environ)[SECRET], folder / "ca.pem")
    if command == "prepare":
        return prepare(Launcher(name, files, history, members), runtime)
    if "MAINPID" not in os.environ:  # the node has ended
        return 0
    node = Node(name, int(os.environ["MAINPID"]), files, history, members)
    if command == "stop":
        wait_for_turn(node, runtime / STOPPING)
    elif os.fork() == 0:  # the service is active meanwhile
        watch(node)
    else:
        wait_for_return(node, runtime / STOPPING)
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
