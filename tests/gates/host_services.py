# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What systemd, its journal and Java answer on a host whose node is one of a SimCluster."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import uuid

from ansible_collections.pragmatica.aether.plugins.module_utils.host.notes.notes import RUNNING
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    read_environment,
)
from support.clusters.fakes import start_of

UNIT = "/etc/systemd/system/aether.service"
PID = 5_000_000  # above those of Linux
NO_UNIT = {"LoadState": "not-found", "ActiveState": "inactive", "NeedDaemonReload": "no"}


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
        self.was_stopped_with_instances = False  # by a run
        self.invocation = ""
        for folder in ("etc/systemd/system", "opt", "proc/net", "run/systemd/system", "var/lib"):
            (root / folder).mkdir(parents=True)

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
            return 0, "\n".join(start_of(self.cluster, self.name)["lines"]), ""
        if program == "java":
            return 0, "", 'openjdk version "25"'
        return (0, "", "") if program == "true" else (127, "", f"{program}: not found")

    def start(self):
        peers = next(word for word in self._command() if word.startswith("--peers="))
        ids = re.findall(r"[=,]([^:]+):", peers)
        port = int(re.search(r"--management-port=(\d+)", self.read(UNIT))[1])
        self.cluster.ports[self.name] = self.cluster.ports[self.name][0], port
        self.cluster.start(self.name, ids, **self.switches)
        self.starts.append(self.name)
        self.show_process()

    def stop(self):
        if self.invocation:
            self.cluster.stop(self.name)
            self.invocation = ""
            shutil.rmtree(self.path(f"/proc/{PID}"))
            self.write("/proc/net/tcp", "")
            self.write("/proc/net/udp", "")

    def show_process(self):
        """Write what Linux and systemd show of a node that has started now."""
        self.invocation = uuid.uuid4().hex
        self.write(f"/var/lib/aether/{RUNNING}", self.invocation)
        files = re.findall(r"^EnvironmentFile=-?(.*)", self.read(UNIT), re.M)
        environment = read_environment("\n".join(map(self.read, files)))
        self.write(f"/proc/{PID}/environ", "\0".join(map("=".join, environment.items())))
        self.write(f"/proc/{PID}/cmdline", "\0".join(self._command()))
        port, management_port = self.cluster.ports[self.name]
        self.write("/proc/net/tcp", _socket(management_port, "0A"))
        self.write("/proc/net/udp", _socket(port, "07") + _socket(port + 100, "07"))
        open_files = self.path(f"/proc/{PID}/fd")
        open_files.mkdir()
        (open_files / "3").symlink_to(self.path("/opt/aether/current/aether-node.jar").resolve())
        (open_files / "4").symlink_to("socket:[1]")

    def _runs_instances(self):
        return bool(self.invocation and self.cluster.nodes[self.name].duties.slices.loaded())

    def _command(self):
        line = re.search(r"^ExecStart=(.*)", self.read(UNIT), re.M)[1]
        return [word for word in shlex.split(line) if not word.startswith("$")]

    def _systemctl(self, command, words):
        is_node = {"aether", "aether.service"}.intersection(words) and self.read(UNIT)
        if command == "show":
            properties = self._properties() if is_node else NO_UNIT
            if "--value" in words:
                return properties.get(re.search(r"--property[ =](\w+)", " ".join(words))[1], "")
            return "\n".join(map("=".join, properties.items()))
        if is_node and command in ("stop", "kill", "restart"):
            self.was_stopped_with_instances |= self._runs_instances()
            self.stop()
        if is_node and command in ("start", "restart") and not self.invocation:
            self.start()
        if is_node and command in ("enable", "disable"):
            self.is_enabled = command == "enable"
        return ""

    def _properties(self):
        return {
            "Id": "aether.service",
            "LoadState": "loaded",
            "ActiveState": "active" if self.invocation else "inactive",
            "SubState": "running" if self.invocation else "dead",
            "MainPID": str(PID if self.invocation else 0),
            "InvocationID": self.invocation,
            "ExecStart": f"{{ argv[]={' '.join(self._command())} ; ignore_errors=no }}",
            "UnitFileState": "enabled" if self.is_enabled else "disabled",
            "NeedDaemonReload": "no",
            "FragmentPath": UNIT,
        }


def _socket(port, state):
    return f"0: 0100007F:{port:04X} 00000000:0000 {state} 0:0 0:0 0 0 0 1\n"
