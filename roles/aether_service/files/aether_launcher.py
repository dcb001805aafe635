# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts each process of a member under a fresh id. The node's unit runs it.

    aether_launcher.py prepare NAME    waits until the node may start, and chooses id and peers
    aether_launcher.py watch NAME      ends the node if it gets no seat, or a damaged copy

``cluster/members/launch_rules.py`` has the rules. The working folder is the node's data folder.
"""

from __future__ import annotations

import os
import signal
import sys
import time
from functools import partial
from pathlib import Path

from aether.cluster.members import launch_rules as rules
from aether.cluster.members.ids import name_in
from aether.cluster.members.launch_rules import Launch, Report, Wait
from aether.host.installed.copy_logs import read_copy_logs
from aether.host.installed.key_files import SECRET, with_key_files
from aether.host.installed.launcher_files import Invitation, LauncherFiles, Listed, sockets_of
from launcher.data import Data
from launcher.history import History
from launcher.members import Members
from launcher.reforming import complete_cluster, reforming

# Seconds
PAUSE = 0.5
LONG_PAUSE = 3.0  # once it has waited for a while
PATIENCE = 60.0
INVITED_FOR = 600.0


def say(text: str) -> None:
    print(text, flush=True)  # pylint: disable=ansible-bad-function


class Launcher:
    def __init__(self, name: str, files: LauncherFiles, history: History, members: Members):
        self.name = name
        self.files = files
        self.history = history
        self.members = members
        self.data = Data(history.folder, files.folder.parent / "current/aether-node.jar")

    def prepare(self) -> Launch:
        """Wait until the node may start, and note its id as used."""
        invitation = self.files.invitation()
        is_invited = self.history.accept(invitation.at)
        if seconds := rules.backoff(self.history.failures):
            say(f"{self.name} waits {seconds:.0f} s, because its last start has failed.")
            time.sleep(seconds)
        founders = invitation.founders if is_invited else ()
        launch = self._wait_for_launch(Invitation(invitation.at, founders))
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
            if self.data.prepare_joiner(launch.node_id, names, generation):
                say(f"{self.name} has got the logs of its previous process.")
        elif count := self.data.prepare_founder(launch.node_id, names):
            say(f"{self.name} has got {count} partitions from the archive.")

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

    def watch(self, process: int) -> None:
        """End the node unless it gets a seat in time. A playbook looks after its own founders."""
        node_id = self.history.used_ids()[-1]
        deadline = time.monotonic() + rules.SEAT_WITHIN
        alone_since = time.monotonic()
        while not rules.has_seat(node_id, reports := self._reports()):
            if not rules.is_alone(node_id, reports) or self.history.has_founded:
                alone_since = time.monotonic()
            if time.monotonic() - alone_since > rules.ALONE_FOR:
                say(f"The cluster has halted before {node_id} got a seat, so it is ended.")
                os.kill(process, signal.SIGKILL)
                return
            if time.monotonic() > deadline and not self.history.is_supervised:
                say(f"{node_id} has no seat after {rules.SEAT_WITHIN:.0f} s, and is ended.")
                os.kill(process, signal.SIGKILL)
                return
            time.sleep(PAUSE if time.monotonic() < deadline else LONG_PAUSE)
        failures = self.history.failures
        self.history.note_seat()
        say(f"{node_id} has its seat.")
        if not self.history.has_founded:
            self._watch_copies(node_id, process, failures)
        elif not self.history.is_supervised:
            complete_cluster(self.name, self.members, self.files.members())

    def _watch_copies(self, node_id: str, process: int, failures: int) -> None:
        deadline = time.monotonic() + rules.COPIES_WITHIN
        while time.monotonic() < deadline:
            logs = read_copy_logs(str(self.history.folder), node_id)
            damaged = ", ".join(sorted(name for name in logs if not logs[name]))
            if damaged and rules.survives_end_of(node_id, self._reports()):
                say(f"{node_id} has a damaged copy of {damaged}, and is ended.")
                self.history.note_failures(failures)
                os.kill(process, signal.SIGKILL)
                return
            time.sleep(PAUSE)

    def _reports(self) -> list[Report]:
        return self.members.reports(self.files.members())


def main(command: str, name: str) -> None:
    folder = Path(__file__).resolve().parent
    members = Members(with_key_files(os.environ)[SECRET], folder / "ca.pem")
    launcher = Launcher(name, LauncherFiles(str(folder.parent)), History(Path.cwd()), members)
    if command == "prepare":
        lines = [f"{key}={value}\n" for key, value in launcher.prepare().variables().items()]
        environment = Path(os.environ["RUNTIME_DIRECTORY"], "launch.env")
        environment.write_text("".join(lines), encoding="utf-8")
    elif os.fork() == 0:  # the service is active meanwhile
        launcher.watch(int(os.environ["MAINPID"]))


if __name__ == "__main__":
    main(*sys.argv[1:])
