# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts for ansible-playbook that need no root: a folder each, and a simulated node.

Task files, plugins and modules are the real ones. tests/README.md says what these hosts lack.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
import socketserver
import subprocess
import sys
import threading
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members import member_step
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import (
    adapter,
    launcher_files,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.shared_file import (
    with_lines,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.launcher import ADAPTER
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NodeFiles,
)
from host_folder import FOLDER_VARIABLE, PORT_VARIABLE
from host_services import Host
from simrc4.free_ports import free_ports
from simrc4.world import SECRET
from stepped_cluster import SteppedCluster
from support.files.node_jars import node_jar

HERE = Path(__file__).resolve().parent
VERSION = "1.0.0-rc4"
FOUNDERS = 3
NOTICED_WITHIN = 12.0  # seconds until the others have given up a member, and have a leader
LEAP = 15.0  # seconds of each pause in a hopeless wait
PLAN = "Show or refuse the plan"
REFUSED = re.compile(r"\[(not_serial|locked)\]")
CONFIGURATION = f"""\
[defaults]
callback_plugins = {HERE}/plugins/callback
connection_plugins = {HERE}/plugins/connection
gathering = explicit
internal_poll_interval = 0.01
"""
VARIABLES = {
    "ansible_connection": "host_folder",
    "ansible_python_interpreter": sys.executable,
    "aether_address": "127.0.0.1",
    "aether_cluster_secret": SECRET,
    "aether_user": "root",
    "aether_user_group": "root",
    "aether_keeper": False,  # these hosts run no further service
    "aether_scratch_node": False,
    "aether_preflight_wait": 0.2,
    "aether_firewall": False,  # these hosts have the network of this machine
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

    @property
    def is_refused(self):
        """Any other refusal after a plan may follow the steps of an earlier host."""
        if any("[not_confirmed]" in failure.message for failure in self.failures):
            return True
        has_plan = any(result.status == "ok" for result in self.of_task(PLAN))
        refusals = [f for f in self.failures if f.task == PLAN or REFUSED.search(f.message)]
        return bool(refusals) and not has_plan


class LocalHosts:
    """``hosts["n1"]`` is a Host. ``variables`` and ``host_variables`` make the next inventory."""

    def __init__(self, folder, size=3, names=()):
        self.folder = folder
        self.names = list(names) or [f"n{number}" for number in range(1, size + 1)]
        self.cluster = SteppedCluster(self._supervise)
        self.variables = {
            **VARIABLES,
            "aether_jar": node_jar(folder / "aether-node.jar", VERSION, VERSION),
            "ansible_remote_tmp": str(folder / "tmp"),
        }
        self.host_variables = {name: self._ports(name) for name in self.names}
        self._starts = []
        self._hosts = {
            name: Host(name, folder / name, self.cluster, self._starts) for name in self.names
        }
        self._results = []
        self._before = {}
        self._is_patient = True
        self._busy = set()  # the hosts on which a task runs
        self._sleepers = 0
        self.turn = threading.Condition()  # one request of ansible-playbook at a time
        self._server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), _Request)
        self._server.daemon_threads = True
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
        names = names or self.names
        for name in names:
            self._install(self[name], names, variables)
        founders = [f"{name}-1:{self._listed(name).socket}" for name in names[:FOUNDERS]]
        self._start(names[:FOUNDERS], founders)
        self.post("/cluster/topology/auto-heal/disable", {})
        for size in range(FOUNDERS + 2, len(names) + 1, 2):
            version = self.cluster.get(names[0], "/cluster/config")["configVersion"]
            self.post("/cluster/scale", {"role": "core", "count": size, "expectedVersion": version})
            self._start(names[size - 2 : size], [])

    def post(self, path, body):
        """Write to the cluster, past the collection. ``path`` is below /api/v1."""
        response = self.cluster.request(self.names[0], "POST", f"/api/v1{path}", body)
        assert response.status == 200, response.body

    def replace_host(self, name):
        """Lose a member for good, and give its name to an empty host with other ports."""
        self.lose(name)
        self._is_patient = True
        shutil.rmtree(self[name].root)
        self.cluster.move(name)
        self._hosts[name] = Host(name, self.folder / name, self.cluster, self._starts)
        self.host_variables[name].update(self._ports(name))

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
        self.cluster.advance(NOTICED_WITHIN)
        self.stop_waiting()

    def run(self, playbook, *arguments, program="ansible-playbook"):
        """``playbook``: a list of plays, or the name of a playbook.

        A dry run and a refused one must write nothing to the cluster.
        """
        inventory = {"aether_nodes": {"hosts": self.host_variables, "vars": self.variables}}
        (self.folder / "hosts.json").write_text(json.dumps(inventory))
        (self.folder / "ansible.cfg").write_text(CONFIGURATION)
        if not isinstance(playbook, str):
            (self.folder / "play.yml").write_text(json.dumps(playbook))
            playbook = "play.yml"
        self._results = []
        self._starts.clear()
        self._busy.clear()
        self.cluster.writes.clear()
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
        if "--check" in arguments or run.is_refused:
            assert self.cluster.writes == []
        return run

    # What ansible-playbook asks with host_folder.ask_test

    def answer_command(self, host, words):
        return self[host].answer(words)

    def is_reachable(self, host):
        return self[host].is_reachable

    def sleep(self, seconds):
        """Let time pass, and return how much. It leaps only while all running tasks sleep."""
        seconds = seconds if self._is_patient else max(seconds, LEAP)
        end = self.cluster.now + seconds

        def may_leap():
            return self._sleepers >= len(self._busy) or self.cluster.now >= end

        self._sleepers += 1
        self.turn.wait_for(may_leap, seconds)
        self._sleepers -= 1
        self.cluster.advance(end - self.cluster.now)
        return seconds

    def note_start(self, host, task):
        self._busy.add(host)
        if function := self._before.pop((task, host), None):
            function()

    def note_result(self, host, task, status, message):
        self._busy.discard(host)
        if status != "skipped":
            self._results.append(Result(host, task, status, message))

    def _supervise(self):
        for host in self._hosts.values():
            host.supervise()

    def _start(self, names, founders):
        for name in names:
            _launcher_files(self[name]).invite(founders)
            self[name].start()
        nodes = [self.cluster.running[name] for name in names]
        self.cluster.until(lambda: all(n.runtime == "ACTIVE" and n.is_warm() for n in nodes))
        self.cluster.advance(NOTICED_WITHIN)

    def _ports(self, name):
        _address, cluster_port, management_port, application_port = self.cluster.ports(name)
        return {
            "aether_cluster_port": cluster_port,
            "aether_management_port": management_port,
            "aether_app_http_port": application_port,
            "aether_keeper_port": free_ports()[1],
        }

    def _listed(self, name):
        variables = {**self.variables, **self.host_variables[name]}
        scheme = "https" if variables.get("aether_tls", True) else "http"
        return launcher_files.Listed(
            name,
            f"127.0.0.1:{variables['aether_cluster_port']}",
            f"{scheme}://127.0.0.1:{variables['aether_management_port']}",
            f"http://127.0.0.1:{variables['aether_keeper_port']}",
        )

    def _environment(self):
        paths = filter(None, [str(HERE), os.environ.get("PYTHONPATH")])
        return {
            **os.environ,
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
        for name, text in (
            ("OwnHosts.class", "compiled"),
            (adapter.SERVICE, "OwnHosts\n"),
            (adapter.SOURCE, ADAPTER.read_text()),
        ):
            host.write(f"/opt/aether/releases/{release}/{adapter.FOLDER}/{name}", text)
        _launcher_files(host).write_members(map(self._listed, members))
        host.path("/opt/aether/current").symlink_to(release_folder)
        for folder in ("/etc/aether", "/var/lib/aether"):
            host.path(folder).mkdir(0o750)
        host.write("/etc/needrestart/conf.d/aether.conf", "# Only its presence counts.\n")
        entries = [f"{name}:{self._listed(name).socket}" for name in members]
        step = {"node": host.name, "entries": entries, "repositories": ["local", "builtin"]}
        variables = {**self.variables, **self.host_variables[host.name], **variables}
        for file in NodeFiles(variables, member_step.MemberStep.from_data(step)).service()["files"]:
            mode = int(file.get("mode", "0644"), 8)
            if file.get("directory"):
                host.path(file["path"]).mkdir(mode)
            elif text := text_of(file):
                host.write(file["path"], with_lines("", text) if file.get("shared") else text, mode)
        host.is_enabled = True


def _launcher_files(host):
    return launcher_files.LauncherFiles(str(host.path("/opt/aether")))


class _Request(socketserver.StreamRequestHandler):
    def handle(self):
        method, *arguments = json.loads(self.rfile.readline())
        hosts = self.server.hosts
        with hosts.turn:
            answer = getattr(hosts, method)(*arguments)
            hosts.turn.notify_all()
        self.wfile.write(json.dumps(answer).encode() + b"\n")
