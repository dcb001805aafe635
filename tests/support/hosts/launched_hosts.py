# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts of simrc4's World, each with the node's unit and the real launcher.

The launcher sleeps, and a World has no threads. So a sleep that is not over ends the program, and
it runs again from its beginning when that sleep is.
"""

from __future__ import annotations

import functools
import importlib
import math
import os
import sys
import tempfile
from http.client import HTTPException
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import urlsplit
from zipfile import ZipFile

from simrc4.world import MEMBERS, SECRET, World

from support.hosts.programs import lay_out

PACKAGES = ("aether", "launcher", "aether_launcher")
MODULES = {
    "main": "aether_launcher",
    "data": "launcher.data",
    "processes": "aether.archive.processes",
    "history": "launcher.history",
    "members": "launcher.members",
    "reforming": "launcher.reforming",
    "node": "launcher.node",
    "watching": "launcher.watching",
    "by_hand": "launcher.by_hand",
    "files": "aether.host.installed.launcher_files",
    "rules": "aether.cluster.members.launch_rules",
}
# Seconds
RESTART_SEC = 5.0
SHORTEST_SLEEP = 1.5  # each question to the members costs processor time
REPORT_TIMEOUT = 30.0


@functools.cache
def _folder():
    return tempfile.TemporaryDirectory()


def load_launcher():
    """Return the modules of a copy of the launcher that nobody else has imported."""
    folder = tempfile.mkdtemp(dir=_folder().name)
    lay_out(folder, "aether_service", "aether_launcher.py")
    others = _unload()
    sys.path.insert(0, folder)
    try:
        modules = {name: importlib.import_module(module) for name, module in MODULES.items()}
    finally:
        sys.path.remove(folder)
        _unload()
        sys.modules.update(others)
    return SimpleNamespace(**modules)


def _unload():
    names = [name for name in sys.modules if name.split(".")[0] in PACKAGES]
    return {name: sys.modules.pop(name) for name in names}


def fetch_no_logs(_holder, _node_id, _without, target):
    """The simulated nodes have no sealed records."""
    with ZipFile(target, "w") as packed:
        packed.writestr("snapshot", "")


class Asleep(BaseException):
    """The argument is the end of the sleep."""


class Machine:
    """The modules ``time`` and ``os`` for the launcher, on the host whose turn it is."""

    def __init__(self):
        self.unit = None
        self.moment = 0.0

    def time(self):
        return self.unit.world.now

    def monotonic(self):
        return self.moment

    def sleep(self, seconds):
        if self.moment + seconds > self.time():
            raise Asleep(self.moment + seconds)
        self.moment = self.time()

    def kill(self, _process, _signal):
        self.unit.world.kill(self.unit.host)

    def say(self, text):
        if text not in self.unit.journal[-3:]:
            self.unit.journal.append(text)


MACHINE = Machine()


@functools.cache
def simulated_launcher():
    program = load_launcher()
    for module in (program.main, program.reforming, program.files, program.watching):
        module.time = MACHINE
    program.node.os = MACHINE
    program.main.say = program.node.say = program.watching.say = MACHINE.say
    program.members.ask_at_once = lambda ask, others, _seconds: list(map(ask, others))
    for module in (program.history, program.files, program.processes):
        module.replacing = functools.partial(module.replacing, durable=False)
    return program


class Unit:
    """The node's service on one host. ``config``: what its aether.toml has beyond the usual."""

    def __init__(self, world, host):
        self.world = world
        self.host = host
        self.program = simulated_launcher()
        self.folder = Path(tempfile.mkdtemp(dir=_folder().name))
        self.files = self.program.files.LauncherFiles(str(self.folder))
        self.member = ""  # empty until the unit is written
        self.environ = {}
        self.release = ""
        self.config = ""
        self.previous_config = ""
        self.has_launcher = False
        self.is_enabled = False
        self.may_form = False  # what its keeper says
        self.verdict = None  # the same
        self.has_seed = True  # whether that keeper hands out the data
        self.journal = []  # of the launcher
        self.starts = []  # the Launch of each process
        self.due = math.inf
        self._phase = None  # what runs at ``due``
        self._since = 0.0
        self._has_process = False

    @property
    def history(self):
        return self.program.history.History(self.folder)

    @property
    def lines(self):
        return [member.line for member in self.files.members()]

    def list_members(self, lines):
        self.files.write_members(self.program.files.parse_members(lines))
        self.world.disks[self.host].files[MEMBERS] = "\n".join(lines)

    def is_held(self):
        MACHINE.unit = self
        return self.files.is_held()

    # --- as _aether_service and systemctl

    def direct_launcher(self, wanted):
        files = self.program.files
        if wanted == "armed":
            self.files.release()
            return
        self.files.hold(files.FOR_GOOD if wanted == "held" else files.FOR_A_RESTART)
        os.utime(self.files.folder / files.HOLD, (self.world.now, self.world.now))

    def stop(self):
        self.deactivate()
        self.world.stop(self.host)

    def deactivate(self):
        """End the launcher. systemd does not start the service again."""
        self._has_process = False
        self._begin(None, math.inf)

    def start(self, delay=0.0):
        self._begin(self._prepare, delay)

    def invite(self, founders):
        MACHINE.unit = self
        self.files.invite(founders)

    def report(self):
        """Wait until the node answers or has ended, and return ``start`` of _aether_service."""
        earlier = len(self.starts)
        ends = self.world.now + REPORT_TIMEOUT
        while self.world.now < ends:
            self.world.advance(1.0)
            run = self.world.runs[self.host] if len(self.starts) > earlier else None
            if run and (run.exit_code is not None or run.node.is_listening):
                is_running = run.exit_code is None
                return {"running": is_running, "exit_code": run.exit_code, "lines": list(run.log)}
        return {"running": True}

    # --- as systemd

    def supervise(self):
        if self._has_process and self.host not in self.world.running:
            self._has_process = False
            self.start(RESTART_SEC)
        if self.due > self.world.now:
            return
        MACHINE.unit = self
        MACHINE.moment = self._since
        try:
            self._phase(self._launcher())
        except Asleep as sleep:
            self.due = max(sleep.args[0], self.world.now + SHORTEST_SLEEP)

    def _begin(self, phase, delay):
        self._phase = phase
        self._since = self.due = self.world.now + delay

    def _launcher(self):
        members = self.program.members.Members(SECRET, self.folder / "ca.pem")
        members._request = self._request
        members.fetch_seed = self._fetch_seed
        members.fetch_logs = fetch_no_logs
        return self.program.main.Launcher(self.member, self.files, self.history, members)

    def _prepare(self, launcher):
        launch = launcher.prepare()
        self.starts.append(launch)
        peers = dict(peer.split(":")[:2] for peer in launch.peers)
        self.world.start_node(self.host, launch.node_id, peers, self.config, self.environ)
        self.list_members(self.lines)
        self._has_process = True
        self._begin(self._await_seat, 0.0)

    def _node(self, launcher):
        return self.program.node.Node(
            self.member, 0, self.files, launcher.history, launcher.members
        )

    def _await_seat(self, launcher):
        has_seat = self.program.watching.await_seat(self._node(launcher))
        self._begin(self._watch_member, 0.0 if has_seat else math.inf)

    def _watch_member(self, launcher):
        self.program.watching.watch_member(self._node(launcher))
        self._begin(None, math.inf)

    def _fetch_seed(self, first, _target):
        """The simulated keepers have no data."""
        if not self.world.unit(urlsplit(first.keeper_url).hostname).has_seed:
            raise ConnectionRefusedError(first.keeper_url)

    def _request(self, url, path, body=None, key=""):
        place = urlsplit(url)
        if not self.world.reaches(self.host, place.hostname):
            raise TimeoutError(url)
        if place.port != self.world.ports(place.hostname)[2]:
            keeper = self.world.unit(place.hostname)
            return {"member": keeper.member, "may_form": keeper.may_form, "verdict": keeper.verdict}
        method = "GET" if body is None else "POST"
        body = b"" if body is None else body
        response = self.world.request(place.hostname, method, path, body, {"X-API-Key": key})
        if response.status != 200 and not path.startswith("/health/"):
            raise HTTPException(response.status)
        return response.body


class LaunchedWorld(World):
    """A World in which time also passes for the units."""

    def __init__(self, seed=1, **switches):
        super().__init__(seed, **switches)
        self.units = {}

    def unit(self, host):
        if host not in self.units:
            self.units[host] = Unit(self, host)
        return self.units[host]

    def reaches(self, host, other):
        return self._sides.get(host) == self._sides.get(other)

    def _next_event(self):
        for unit in list(self.units.values()):
            unit.supervise()
        return min([self._next_wake(), *(unit.due for unit in self.units.values())])

    def _wait_for_change(self, at_most):
        self._run_to(min(at_most, self._next_event()))

    def _run_to(self, moment):
        while (event := self._next_event()) <= moment:
            super()._run_to(event)
        super()._run_to(moment)
