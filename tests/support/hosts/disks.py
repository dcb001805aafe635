# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Folders of this machine in place of the hosts' disks."""

from __future__ import annotations

import getpass
from types import SimpleNamespace
from unittest.mock import patch

from ansible_collections.pragmatica.aether.plugins.module_utils.host import disk
from ansible_collections.pragmatica.aether.plugins.module_utils.host.disk import Disk, OwnDisks
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session

from support.clusters.fakes import parameters


class LocalDisks(OwnDisks):
    """As plugin_utils/hosts/disks.py. ``down``: nodes whose hosts are unreachable.

    ``journal``: what the nodes have logged.
    """

    is_whole_cluster = True
    journal = b""

    def __init__(self, folder, nodes):
        self.folders, self.down = {}, set()
        for node in nodes:
            data = folder / "hosts" / node
            data.mkdir(parents=True, exist_ok=True)
            jars, saved = str(data / "repository"), str(data / "saved")
            self.folders[node] = Disk(jars, getpass.getuser(), saved, str(data), str(data))

    def ask(self, nodes, request, patience=0.0, **arguments):
        journalctl = SimpleNamespace(run=lambda *_a, **_k: SimpleNamespace(stdout=self.journal))
        with patch.object(disk, "subprocess", journalctl):
            found = super().ask([n for n in nodes if n not in self.down], request, **arguments)
        found.errors.update({n: "the host cannot be reached" for n in nodes if n in self.down})
        return found

    def fetch(self, node, request, files, size, arrived=str):
        found = self.ask([node], request, files=files)
        for name in files if found.values else ():
            arrived(name)
        return found


def run(task, cluster, disks, /, check_mode=False, folder=None, progress=None, **given):
    """As ``run`` of fakes.py, on a controller that reaches the hosts."""
    known = {"endpoints": cluster.endpoint_list(), "connect_timeout": 0.5, "read_timeout": 0.7}
    params = parameters(task, **{**known, **given})
    with Session(params, check_mode=check_mode, folder=folder, progress=progress) as session:
        session.disks = disks
        return task.run(session.params, session)
