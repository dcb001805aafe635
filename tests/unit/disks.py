# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Folders of this machine in place of the hosts' disks."""

from __future__ import annotations

import getpass
import subprocess

from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jar_folder import JarFolder
from fakes import parameters
from simnode.testing import with_application

AS_ON_A_HOST = "PATH=/usr/bin:$PATH; "  # the system's Python starts in half the time


class LocalDisks:
    """As plugin_utils/host_disks.py. ``down``: nodes whose hosts are unreachable.

    ``journal``: what the nodes have logged.
    """

    is_whole_cluster = True
    service, journal = "aether", b""

    def __init__(self, folder, nodes):
        self.folders, self.down, self.application_ports = {}, set(), {}
        self.data_folders = {node: str(folder / "hosts" / node) for node in nodes}
        for node in nodes:
            data = folder / "hosts" / node
            data.mkdir(parents=True, exist_ok=True)
            saved = str(data / "saved")
            self.folders[node] = JarFolder(str(data / "repository"), getpass.getuser(), saved)

    def run(self, scripts, data=b"", patience=0.0):
        found = {}
        for node, script in scripts.items():
            if node in self.down:
                found[node] = 255, b"the host cannot be reached"
                continue
            if script.startswith("journalctl"):
                found[node] = 0, self.journal
                continue
            command = ["sh", "-c", AS_ON_A_HOST + script]
            done = subprocess.run(command, input=data or b"\n", capture_output=True)
            found[node] = done.returncode, done.stderr if done.returncode else done.stdout
        return found


def run(task, cluster, disks, /, check_mode=False, folder=None, **given):
    """As ``run`` of fakes.py, on a controller that reaches the hosts."""
    known = {"endpoints": cluster.endpoint_list(), "connect_timeout": 0.5, "read_timeout": 0.7}
    params = parameters(task, **{**known, **given})
    with Session(params, check_mode=check_mode, folder=folder) as session:
        session.disks = disks
        return task.run(session.params, session)


def start(cluster, disks, order='"local", "builtin"', ids=None):
    """Start nodes that read these folders. No artifact is there without its file."""

    def toml(node):
        return with_application(node).replace('"builtin"', order)

    cluster.defaults["artifacts"] = "none"
    cluster.start_all(ids, toml=toml)
    for node, simulated in cluster.nodes.items():
        simulated.settings.local = disks.folders[node].path
