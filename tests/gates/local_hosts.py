# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts for ansible-playbook that need no root: a folder each, and a node of one SimCluster.

Task files, plugins and modules are the real ones. tests/README.md says what these hosts lack.
"""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import socketserver
import subprocess
import sys
import threading
from dataclasses import dataclass, replace
from pathlib import Path
from typing import NamedTuple

from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.shared_file import (
    with_lines,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NO_STEP,
    NodeFiles,
)
from host_folder import FOLDER_VARIABLE, PORT_VARIABLE
from host_services import Host
from playbook_rules import check_run
from simnode.testing import SimCluster, free_ports
from support.clusters.snapshots import snapshot
from support.files.node_jars import node_jar

HERE = Path(__file__).resolve().parent
TIME_FACTOR = 0.1
CONFIGURATION = f"""\
[defaults]
callback_plugins = {HERE}/plugins/callback:{HERE.parent}/sandbox/callback
connection_plugins = {HERE}/plugins/connection
gathering = explicit
internal_poll_interval = 0.005
"""
VARIABLES = {
    "ansible_connection": "host_folder",
    "ansible_python_interpreter": sys.executable,
    "aether_address": "127.0.0.1",
    "aether_user": "root",
    "aether_user_group": "root",
    "aether_keeper": False,
    "aether_firewall": False,  # these hosts have the network of this machine
    "aether_graceful": False,  # drains take time, so only their own tests have them
    "aether_allow_overload": True,  # the load is that of this machine
}


def play(*roles, **keywords):
    """Return a serial play with these roles of the collection. None removes a keyword."""
    names = [f"pragmatica.aether.{role}" for role in roles]
    whole = {"hosts": "aether_nodes", "become": True, "serial": 1, "roles": names, **keywords}
    return {keyword: value for keyword, value in whole.items() if value is not None}


class Result(NamedTuple):
    host: str
    task: str
    status: str  # ok, changed, failed, ignored or unreachable; a skipped task has no result
    message: str


@dataclass(frozen=True, repr=False)
class Run:
    """``started``: the nodes, in order. ``locked``: the hosts that still have the lock."""

    code: int
    output: str
    results: list[Result]
    started: list[str]
    locked: list[str]

    @property
    def failures(self):
        return [result for result in self.results if result.status == "failed"]

    def of_task(self, task):
        return [result for result in self.results if result.task == task]


class LocalHosts:
    """``hosts["n1"]`` is a Host. ``variables`` and ``host_variables`` make the next inventory."""

    def __init__(self, folder, size=3):
        self.folder = folder
        self.cluster = SimCluster(0, time_factor=TIME_FACTOR)
        for number in range(1, size + 1):
            self.cluster.ports[f"n{number}"] = free_ports()
        self.variables = {
            **VARIABLES,
            "aether_jar": node_jar(folder / "aether-node.jar", pom="1.0.0-alpha"),
            "ansible_remote_tmp": str(folder / "tmp"),
        }
        self.host_variables = {name: self._ports(name) for name in self.cluster.ids}
        self._starts = []
        self._hosts = {
            name: Host(name, folder / name, self.cluster, self._starts) for name in self.cluster.ids
        }
        self._results = []
        self._before = {}
        self._is_patient = True
        self._server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), _Request)
        self._server.hosts = self
        threading.Thread(target=self._server.serve_forever, args=(0.05,), daemon=True).start()

    def __getitem__(self, name):
        return self._hosts[name]

    def close(self):
        self._server.shutdown()
        self._server.server_close()
        self.cluster.close()

    def form(self, names=None, **variables):
        """Leave the hosts as the playbook site would, with these further variables."""
        names = names or self.cluster.ids
        for name in names:
            self._install(self[name], names, variables)
        self.cluster.start_all(names)
        for name in names:
            self[name].show_process()

    def before(self, task, host, function):
        """Call the function once, when the task with this name is about to run on the host."""
        self._before[task, host] = function

    def stop_waiting(self):
        """Until the run ends, a wait times out after a few polls."""
        self._is_patient = False

    def lose(self, *names):
        """Stop these nodes. They do not come back, so the run need not wait for them."""
        for name in names:
            self[name].stop()
        running = [name for name, host in self._hosts.items() if host.invocation]

        def are_led():
            return all(self.cluster.get(n, "/api/status")["leader"] in running for n in running)

        if len(running) > len(self._hosts) // 2:
            self.cluster.wait(are_led, "an election, for which the run's clock would not wait")
        self.stop_waiting()

    def run(self, playbook, *arguments, program="ansible-playbook"):
        """``playbook``: a list of plays, or the name of a playbook.

        Each run must keep the rules of support/clusters/run_rules.py.
        """
        inventory = {"aether_nodes": {"hosts": self.host_variables, "vars": self.variables}}
        (self.folder / "hosts.json").write_text(json.dumps(inventory))
        (self.folder / "ansible.cfg").write_text(CONFIGURATION)
        if not isinstance(playbook, str):
            (self.folder / "play.yml").write_text(json.dumps(playbook))
            playbook = "play.yml"
        self._results = []
        self._starts.clear()
        for host in self._hosts.values():
            host.was_stopped_with_instances = False
        before = self._snapshot()
        has_fault = bool(self._before)
        log = self.folder / "output.txt"  # for a run that hangs
        with log.open("w") as file:
            code = subprocess.call(
                [program, "-i", "hosts.json", playbook, *arguments],
                cwd=self.folder,
                env=self._environment(),
                stdin=subprocess.DEVNULL,
                stdout=file,
                stderr=file,
            )
        output = log.read_text()
        print(output)  # pytest shows it after a failure
        self._is_patient = True
        assert not self._before, f"These tasks were not reached: {list(self._before)}"
        assert "Callback dispatch" not in output
        locked = [name for name in self._hosts if self[name].read("/run/aether.lock")]
        run = Run(code, output, self._results, list(self._starts), locked)
        undrained = [name for name in self._hosts if self[name].was_stopped_with_instances]
        check_run(run, before, self._snapshot(), "--check" in arguments, undrained, has_fault)
        return run

    # What ansible-playbook asks with host_folder.ask_test

    def answer_command(self, host, words):
        return self[host].answer(words)

    def is_reachable(self, host):
        return self[host].is_reachable

    def is_patient(self):
        return self._is_patient

    def note_start(self, host, task):
        if function := self._before.pop((task, host), None):
            function()

    def note_result(self, *fields):
        self._results.append(Result(*fields))

    def _snapshot(self):
        on_controller = self.folder.glob("state/pragmatica.aether/*.json")
        on_hosts = self.folder.glob("*/var/lib/aether/drains/*.json")
        return snapshot(self.cluster, [*on_controller, *on_hosts])

    def _ports(self, name):
        cluster_port, management_port = self.cluster.ports[name]
        return {
            "aether_cluster_port": cluster_port,
            "aether_management_port": management_port,
            "aether_app_http_port": free_ports()[1],
            "aether_keeper_port": free_ports()[1],
        }

    def _environment(self):
        paths = filter(None, [str(HERE), os.environ.get("PYTHONPATH")])
        return {
            **os.environ,
            "AETHER_SANDBOX_TIME_FACTOR": str(TIME_FACTOR),
            "ANSIBLE_CONFIG": str(self.folder / "ansible.cfg"),
            "HOME": str(self.folder),
            "PYTHONPATH": os.pathsep.join(paths),
            "XDG_STATE_HOME": str(self.folder / "state"),
            FOLDER_VARIABLE: str(self.folder),
            PORT_VARIABLE: str(self._server.server_address[1]),
        }

    def _install(self, host, members, variables):
        jar = Path(self.variables["aether_jar"])
        release = hashlib.sha256(jar.read_bytes()).hexdigest()[:12]
        release_folder = host.path(f"/opt/aether/releases/{release}")
        release_folder.mkdir(parents=True)
        shutil.copy(jar, release_folder)
        host.path("/opt/aether/current").symlink_to(release_folder)
        for folder in ("/etc/aether", "/var/lib/aether"):
            host.path(folder).mkdir(0o750)
        host.write("/etc/needrestart/conf.d/aether.conf", "# Only its presence counts.\n")
        step = replace(
            NO_STEP,
            node=host.name,
            entries=[f"{name}:127.0.0.1:{self.cluster.ports[name][0]}" for name in members],
            endpoints=self.cluster.endpoint_list(members),
            repositories=["local", "builtin"],
        )
        variables = {**self.variables, **self.host_variables[host.name], **variables}
        for file in NodeFiles(variables, step).files():
            mode = int(file.get("mode", "0644"), 8)
            if file.get("directory"):
                host.path(file["path"]).mkdir(mode)
            elif text := text_of(file):
                host.write(file["path"], with_lines("", text) if file.get("shared") else text, mode)
        host.is_enabled = True


class _Request(socketserver.StreamRequestHandler):
    def handle(self):
        method, *arguments = json.loads(self.rfile.readline())
        answer = getattr(self.server.hosts, method)(*arguments)
        self.wfile.write(json.dumps(answer).encode() + b"\n")
