# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host that starts and stops a simulated node, for aether_node."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import node

from support.clusters.fakes import run, start_of

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
SHOP = """
id = "org.example:shop:1.0.0"
[[slices]]
artifact = "org.example:cart:1.0.0"
instances = 2
"""


FILE = "/etc/aether/aether.toml"


class Host:
    """The host of a simulated node. It does there what module _aether_service would do.

    ``content``: of the node's only file; with "broken" in it the node never gets ready.
    ``out_of_sync``: how many of the next starts end out of sync.
    """

    def __init__(self, made, name, content="old", running=True, out_of_sync=0, toml=""):
        self.made, self.name, self.running, self.toml = made, name, running, toml
        self.content, self.former, self.out_of_sync = content, None, out_of_sync
        self.calls, self.locks, self.peers = [], [], None

    def __call__(self, module, options):
        assert module == "_aether_service"
        self.calls.append(options["state"])
        self.locks.append(options.get("lock"))
        changed = self.write(options)
        if options["state"] != "started" and self.running:
            self.made.stop(self.name)
            self.running = False
        if options["state"] == "stopped":
            return {"changed": True, "changed_files": changed}
        self.running = True
        switches = {"out_of_sync_starts": int(self.out_of_sync > 0)}
        self.out_of_sync -= 1
        switches["never_ready"] = "broken" in self.content
        self.made.start(self.name, self.peers, toml=self.toml, **switches)
        start = start_of(self.made, self.name)
        return {"changed": True, "changed_files": changed, "start": start}

    def write(self, options):
        contents = [file["content"] for file in options.get("files", ())]
        if options.get("former"):
            contents = [self.former]
        if not contents or contents == [self.content]:
            return []
        self.former, self.content = self.content, contents[0]
        return [FILE]


def change(made, on_host, state="restarted", content="new", **given):
    """Change the node of ``on_host`` with another content of its file."""
    service = {"files": [{"path": FILE, "content": content}]}
    known = dict(name=on_host.name, state=state, on_host=on_host, timeout=20, service=service)
    return run(node, made, **dict(known, **given))


def fails(made, on_host, **given):
    with pytest.raises(AetherError) as caught:
        change(made, on_host, **given)
    return caught.value
