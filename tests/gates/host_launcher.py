# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the real launcher for a host of local_hosts.py, in the time of its cluster.

A sleep that is not over ends the launcher, and it runs again from its beginning when that sleep is.
"""

from __future__ import annotations

import functools
import time
from urllib.parse import urlsplit

from support.hosts.launched_hosts import Asleep, fetch_no_logs, load_launcher


class HostLauncher:
    """That of one start. For the program, it also stands in for the modules ``time`` and ``os``."""

    time = staticmethod(time.time)  # invitations and holds have the date of this machine

    def __init__(self, host, member, install_dir, data_dir, secret):
        self._host = host
        self._cluster = host.cluster
        self._member = member
        self._install_dir = host.path(install_dir)
        self._data_dir = host.path(data_dir)
        self._secret = secret
        self._has_seat = False
        self._since = self._moment = self._due = self._cluster.now

    def prepare(self):
        """Return the variables for the node's command. None while the launcher waits."""
        launch = self._resume(lambda launcher: launcher.prepare())
        if launch:
            self._since = self._cluster.now
        return launch and launch.variables()

    def watch(self):
        """These hosts have no copies of partitions, so the watch ends with the seat."""
        if not self._has_seat:
            self._has_seat = self._resume(self._await_seat)

    def _await_seat(self, launcher):
        parts = launcher.files, launcher.history, launcher.members
        return _program().watching.await_seat(_program().node.Node(self._member, 0, *parts))

    def monotonic(self):
        return self._moment

    def sleep(self, seconds):
        if self._moment + seconds > self._cluster.now:
            raise Asleep(self._moment + seconds)
        self._moment = self._cluster.now

    def kill(self, _process, _signal):
        self._cluster.kill(self._host.name)

    def _resume(self, phase):
        if self._cluster.now < self._due:
            return None
        program = _program()
        program.main.time = program.watching.time = program.node.os = self
        members = program.members.Members(self._secret, None)
        members._request = self._request
        members.fetch_logs = fetch_no_logs
        files = program.files.LauncherFiles(str(self._install_dir))
        history = program.history.History(self._data_dir)
        self._moment = self._since
        try:
            return phase(program.main.Launcher(self._member, files, history, members))
        except Asleep as sleep:
            self._due = sleep.args[0]
            return None

    def _request(self, url, path, body=None, key=""):
        nodes = self._cluster.running
        host_at = {node.settings.management_port: host for host, node in nodes.items()}
        host = host_at[urlsplit(url).port]  # for the launcher, a KeyError is no answer
        method = "GET" if body is None else "POST"
        response = self._cluster.request(host, method, path, body or b"", {"X-API-Key": key})
        if response.status != 200 and not path.startswith("/health/"):
            raise ValueError(response.status)
        return response.body


@functools.cache
def _program():
    program = load_launcher()
    program.main.say = program.node.say = program.watching.say = lambda _text: None
    program.members.ask_at_once = lambda ask, others, _seconds: list(map(ask, others))
    program.history.replacing = functools.partial(program.history.replacing, durable=False)
    return program
