# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What systemd, its journal and Java do on a host whose node is one of a simulated cluster."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import uuid
from string import Template

from ansible_collections.pragmatica.aether.plugins.module_utils.host.notes.notes import RUNNING
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    read_environment,
)
from host_launcher import HostLauncher
from simrc4.disk import MemoryDisk

UNIT = "/etc/systemd/system/aether.service"
PID = 5_000_000  # above those of Linux
RESTART_SEC = 5.0
NO_UNIT = {"LoadState": "not-found", "ActiveState": "inactive", "NeedDaemonReload": "no"}
# SubState -> ActiveState
STATES = {
    "dead": "inactive",
    "start-pre": "activating",
    "running": "active",
    "auto-restart": "activating",
}


class FolderDisk(MemoryDisk):
    """The node reads the files of its host's folder."""

    def __init__(self, host):
        super().__init__()
        self._host = host

    def read(self, path):
        file = self._host.path(path)
        return file.read_bytes() if file.is_file() else None


class Host:
    """``switches``: of the simulated node, for its next starts. ``starts``: shared by all hosts."""

    def __init__(self, name, root, cluster, starts):
        self.name = name
        self.root = root
        self.cluster = cluster
        self.starts = starts
        self.switches = {}
        self.is_reachable = True
        self.is_enabled = False
        self._state = "dead"
        self._invocation = ""
        self._launcher = None
        self._restarts_at = 0.0
        self._shows_ports = False
        cluster.disks[name] = FolderDisk(self)
        for folder in ("etc/systemd/system", "opt", "proc/net", "run/systemd/system", "var/lib"):
            (root / folder).mkdir(parents=True)

    @property
    def is_running(self):
        return self.name in self.cluster.running

    def path(self, path):
        return self.root / path.lstrip("/")

    def read(self, path):
        return self.path(path).read_text() if self.path(path).exists() else ""

    def write(self, path, text, mode=0o644):
        self.path(path).parent.mkdir(parents=True, exist_ok=True)
        self.path(path).write_text(text)
        self.path(path).chmod(mode)

    def answer(self, words):
        """Return exit code, output and error output of a command."""
        program = os.path.basename(words[0])
        if program == "systemctl":
            return 0, self._systemctl(words[1], words[2:]), ""
        if program == "journalctl":
            has_log = self.name in self.cluster.runs and self._state != "start-pre"
            return 0, self.cluster.log(self.name) if has_log else "", ""
        if program == "java":
            return self._java(words)
        return (0, "", "") if program == "true" else (127, "", f"{program}: not found")

    def start(self):
        """Start the service. Its launcher decides when the node starts."""
        (prepare,) = self._settings("ExecStartPre")
        install_dir, member = re.search(r"(\S+)/launcher/\S+ prepare (\S+)", prepare).groups()
        secret = self.read(self._environment()["AETHER_CLUSTER_SECRET_FILE"])
        self._launcher = HostLauncher(self, member, install_dir, self._data_dir(), secret)
        self._invocation = uuid.uuid4().hex
        self._state = "start-pre"
        self.supervise()

    def stop(self):
        self._state = "dead"
        self.cluster.stop(self.name)
        self._hide_process()

    def supervise(self):
        """Do what is due: run the launcher, notice the node's ports or its end, or restart it."""
        if self._state == "start-pre":
            if variables := self._launcher.prepare():
                self._start_node(variables)
        elif self._state == "running" and not self.is_running:
            self._hide_process()
            self._state = "auto-restart"
            self._restarts_at = self.cluster.now + RESTART_SEC
        elif self._state == "running":
            self._show_ports()
            self._launcher.watch()
        elif self._state == "auto-restart" and self.cluster.now >= self._restarts_at:
            self.start()

    def _start_node(self, variables):
        environment = {**self._environment(), **variables}
        command = [Template(word).safe_substitute(variables) for word in self._command()]
        self.cluster.start(self.name, command, environment, **self.switches)
        self.starts.append(self.name)
        self._state = "running"
        self.show_process(command, environment)

    def show_process(self, command, environment):
        """Write what Linux and systemd show of a node that has started now."""
        self.write(f"{self._data_dir()}/{RUNNING}", "")
        self.write(f"/proc/{PID}/environ", "\0".join(map("=".join, environment.items())))
        self.write(f"/proc/{PID}/cmdline", "\0".join(command))
        open_files = self.path(f"/proc/{PID}/fd")
        open_files.mkdir()
        (open_files / "3").symlink_to(self.path("/opt/aether/current/aether-node.jar").resolve())
        (open_files / "4").symlink_to("socket:[1]")

    def _show_ports(self):
        node = self.cluster.running[self.name]
        if node.is_listening and not self._shows_ports:
            self._shows_ports = True
            port = node.settings.cluster_port
            tcp_ports = node.settings.management_port, node.settings.app_port
            self.write("/proc/net/tcp", "".join(_socket(each, "0A") for each in tcp_ports))
            self.write("/proc/net/udp", _socket(port, "07") + _socket(port + 100, "07"))

    def _hide_process(self):
        self._shows_ports = False
        shutil.rmtree(self.path(f"/proc/{PID}"), ignore_errors=True)
        self.write("/proc/net/tcp", "")
        self.write("/proc/net/udp", "")

    def _settings(self, key):
        return re.findall(f"^{key}=-?(.*)", self.read(UNIT), re.M)

    def _data_dir(self):
        return self._settings("WorkingDirectory")[0]

    def _environment(self):
        files = map(self.read, self._settings("EnvironmentFile"))
        return read_environment("\n".join([*self._settings("Environment"), *files]))

    def _command(self):
        return shlex.split(self._settings("ExecStart")[0])

    def _java(self, words):
        """The compiler only leaves a file with the name of the class."""
        if "--list-modules" in words:
            return 0, "java.base@25\njdk.compiler@25\n", ""
        if "-d" in words:
            self.write(f"{words[words.index('-d') + 1]}/OwnHosts.class", "compiled")
        return 0, "", 'openjdk version "25"'

    def _systemctl(self, command, words):
        is_node = {"aether", "aether.service"}.intersection(words) and self.read(UNIT)
        if command == "show":
            properties = self._properties() if is_node else NO_UNIT
            if "--value" in words:
                return properties.get(re.search(r"--property[ =](\w+)", " ".join(words))[1], "")
            return "\n".join(map("=".join, properties.items()))
        if is_node and command in ("stop", "kill", "restart"):
            self.stop()
        if is_node and command in ("start", "restart") and self._state == "dead":
            self.start()
        if is_node and command in ("enable", "disable"):
            self.is_enabled = command == "enable"
        return ""

    def _properties(self):
        run = self.cluster.runs.get(self.name)
        exit_code = run.exit_code if run else None
        return {
            "Id": "aether.service",
            "LoadState": "loaded",
            "ActiveState": STATES[self._state],
            "SubState": self._state,
            "MainPID": str(PID if self._state == "running" else 0),
            "InvocationID": self._invocation if self._state != "dead" else "",
            "ExecStart": f"{{ argv[]={' '.join(self._command())} ; ignore_errors=no }}",
            "ExecMainCode": "0" if exit_code is None else "1",
            "ExecMainStatus": str(exit_code or 0),
            "UnitFileState": "enabled" if self.is_enabled else "disabled",
            "NeedDaemonReload": "no",
            "FragmentPath": UNIT,
        }


def _socket(port, state):
    return f"0: 0100007F:{port:04X} 00000000:0000 {state} 0:0 0:0 0 0 0 1\n"
