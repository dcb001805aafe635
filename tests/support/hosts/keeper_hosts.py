# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keepers of role aether_keeper beside a simulated cluster, one for each of its nodes."""

from __future__ import annotations

import contextlib
import importlib
import sys
import threading
import time
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import mark
from direct_reads import connect_client
from simrc4.free_ports import free_ports

from support.files import stored_states
from support.files.stored_states import CART, SHOP, set_threshold, write
from support.hosts.programs import lay_out_compiled

TOML = stored_states.blueprint_text(SHOP, CART)
# Seconds that the product's speed needs, and a simulated cluster does not.
QUICK = {
    "aether.api.client.FIRST_BACK_OFF": 0.03,
    "aether.operations.session.SECOND_LOOK": 0.05,
    "keeper.host.SLICES_START": 2.0,
    "aether_keeper.LOOK_EVERY": 0.0,
    "aether_keeper.LOOK_SOON": 0.0,
}


def shorten_waits(monkeypatch):
    for name, seconds in QUICK.items():
        monkeypatch.setattr(name, seconds)


def _of_program():
    """Its modules. Other tests have some of the same names, from another folder."""
    return [name for name in sys.modules if name.split(".")[0] in ("aether", "keeper")]


@contextlib.contextmanager
def keeper_program(folder, lay_out=lay_out_compiled):
    """The keeper as a module. Another ``lay_out`` gives that of an earlier release."""
    names = {"aether_keeper", *_of_program()}.intersection(sys.modules)
    before = {name: sys.modules.pop(name) for name in names}
    lay_out(folder, "aether_keeper", "aether_keeper.py")
    sys.path.insert(0, str(folder))
    program = importlib.import_module("aether_keeper")
    sys.modules["aether.api.client"].HTTPX_ERROR = ImportError()  # as with python -S on a host
    with pytest.MonkeyPatch.context() as patch:
        connect_client(patch, sys.modules["aether.api.client"].Client)
        yield program
    sys.path.remove(str(folder))
    for name in ["aether_keeper", *_of_program()]:
        del sys.modules[name]
    sys.modules.update(before)


class Hosts:
    """Each has a node and a keeper, which runs a round when the test says so.

    ``config``: what differs in the configuration of all keepers.
    """

    def __init__(self, program, folder, simulated=None, endpoints=(), **config):
        self.program, self.folder, self.config, self.endpoints = program, folder, config, endpoints
        self.cluster = simulated or stored_states.members(folder)
        # On one machine each keeper needs a port of its own.
        self.ports = {i: free_ports()[1] for i in self.cluster.ids}
        sys.modules["aether.saving.keepers"].keepers_of = lambda endpoints, _port: [
            replace(e, url="http://127.0.0.1:%d" % self.ports[e.name]) for e in endpoints
        ]
        self.keepers, self.servers, self.starts = {}, {}, 0
        self.cluster.start_all()
        for node in self.cluster.ids:
            self.start(node)

    def __enter__(self):
        return self

    def __exit__(self, *_unused):
        for node in list(self.keepers):
            self.stop(node)
        self.cluster.close()

    def config_of(self, node):
        values = {
            "member": node,
            "cluster": "shop",
            "folder": str(self.folder / node),
            "versions": 5,
            "copy": "",
            "jars": str(self.folder / (node + "-jars")),
            "data": str(self.folder / (node + "-data")),
            "restore": True,
            "jar": str(self.folder / (node + ".jar")),
            "maintenance": str(self.folder / (node + ".maintenance")),
            "service": "simulated",
            "lock": str(self.folder / "lock"),
            "node_run": str(self.folder / (node + ".run")),
            "listen": "127.0.0.1",
            "port": self.ports[node],
            "options": {
                "endpoints": self.endpoints or self.cluster.endpoint_list(),
                "members": self.cluster.ids,
                "connect_timeout": 0.5,
                "read_timeout": 0.7,
            },
        }
        return SimpleNamespace(**dict(values, **self.config))

    def start(self, node):
        """Start a keeper."""
        (self.folder / node).mkdir(exist_ok=True)
        if not (self.folder / (node + ".run")).is_symlink():
            self.restarted(node)
        config = self.config_of(node)
        keeper = self.keepers[node] = self.program.Keeper(config)
        archive = [keeper.archive] if hasattr(keeper, "archive") else []  # not in earlier releases
        self.servers[node] = self.program.Server(keeper.host, *archive)
        serve = self.servers[node].serve_forever
        threading.Thread(target=serve, args=(0.02,), daemon=True).start()

    def stop(self, node):
        self.servers[node].shutdown()
        self.servers[node].server_close()
        self.keepers.pop(node).host.close()

    def start_again(self, node):
        """Only the keeper, as after a change of its files."""
        self.stop(node)
        self.start(node)

    def restarted(self, *nodes):
        """What systemd does when it starts nodes."""
        self.starts += 1
        for node in nodes:
            (self.folder / (node + ".run")).unlink(missing_ok=True)
            (self.folder / (node + ".run")).symlink_to("start-%d" % self.starts)

    def round(self):
        """As the program, it goes on when a slice cannot start."""
        return [self._round(keeper) for keeper in self.keepers.values()]

    def _round(self, keeper):
        try:
            return keeper.round()
        except self.program.AetherError as error:
            if error.kind != "not_settled":
                raise
            return False

    def rounds_until(self, condition):
        self.cluster.until(lambda: [self.round(), condition()][1], 600.0)

    def settle(self):
        """Rounds until every state is saved."""
        for _round in range(50):
            are_saved = all(self.round())
            if are_saved and len({checksum for _number, checksum in self.versions().values()}) == 1:
                return
            time.sleep(0.03)
        raise AssertionError("not every host saves the same state")

    def restart_cluster(self, without=()):
        """Form a new cluster. ``without``: members whose keepers do not come back."""
        for node in without:
            self.stop(node)
        self.cluster.start_all()
        self.restarted(*self.cluster.ids)

    def saved(self, node):
        return self.keepers[node].host.shelf.copy.state

    def versions(self):
        return {i: mark(k.host.shelf.copy.version) for i, k in self.keepers.items()}

    def running(self):
        """The slices with an active instance."""
        return {artifact for artifact, count in self.cluster.active().items() if count}

    def fill(self):
        """Give the cluster a state, and wait until all hosts have saved it."""
        cluster = self.cluster
        write(cluster, "/blueprints", TOML)
        set_threshold(cluster, "cpu.usage", 0.6, 0.8)
        write(cluster, "/config", {"key": "greeting", "value": "hello"})
        cluster.until(lambda: cluster.active() == {CART: 3})
        self.settle()


def newest_path(keeper):
    return Path(keeper.host.shelf.copy.path)
