# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Simulated members, to which tests deploy applications."""

from __future__ import annotations

import asyncio
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.node_jar import MAIN_CLASS
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from simrc4 import world
from simrc4.answers import problem
from simrc4.testing import Cluster

from support.clusters.run_rules import Writes
from support.files.slice_jars import blueprint_jar, slice_jar
from support.hosts.disks import LocalDisks, run

SHOP = 'id = "org.example:shop:%s"\n\n[[slices]]\nartifact = "org.example:cart:%s"\n'
CART = "org.example:cart:1.0.0"
MANIFEST = "Main-Class: %s\nImplementation-Version: 1.0.0-rc4\n" % MAIN_CLASS
OPEN = 'security_mode = "none"\n'
QUICK = {"min_healthy_time": 0.3, "revert_after": 0.3, "healthy_deadline": 10.0}
UNCHECKED = {"check_path": None, "min_healthy_time": 0.0}
DATABASE = OPEN + '[database]\nname = "shop"\n'


def artifact(name, version="1.0.0"):
    return f"org.example:{name}:{version}"


def blueprint_text(application="shop", version="1.0.0", **counts):
    """Return a blueprint with so many instances of each slice. ``version``: of the slices."""
    lines = [f'id = "{artifact(application)}"']
    for name, count in counts.items():
        lines += ["[[slices]]", f'artifact = "{artifact(name, version)}"', f"instances = {count}"]
    return "\n".join(lines) + "\n"


def codes(error):
    return [refusal["code"] for refusal in error.data["refusals"]]


class Members(Cluster):
    """Three nodes, each of which reads its JARs in a folder of its own.

    ``writes``: those that it took over HTTP. ``write_faults``: by host, how it answers these:
    ``error``, ``error_after`` it has made the write, ``hang`` or ``hang_after``.
    """

    ids = ("n1", "n2", "n3")

    def __init__(self, folder, toml=OPEN, **switches):
        super().__init__(**switches)
        self.folder, self.toml, self.formed = folder, toml, 0
        self.hosts = LocalDisks(folder, self.ids)
        self.environ = {}
        self.writes = []
        self.write_faults = {}

    async def _handle(self, host, application, request):
        if application or request.method == "GET" or request.path.endswith("/validate"):
            return await super()._handle(host, application, request)
        fault = self.write_faults.get(host) or ""
        if not fault or fault.endswith("_after"):
            response = await super()._handle(host, application, request)
            # Requests that only test a key's role, or whether writes work, change nothing.
            if response.status < 300 and not request.path.endswith("/aether.none"):
                self.writes.append(f"{request.method} {request.path}")
            if not fault:
                return response
        while fault.startswith("hang") and host in self.running:
            await asyncio.sleep(0.5)
        return problem(500, "Promise timed out after 10000ms", request.path)

    def start(self, host, command, environ, **switches):
        own = "-Dmaven.repo.local=" + self.hosts.folders[host].path
        file = Path(self.hosts.folders[host].config, "aether.toml")
        file.write_text(self.disks[host].files[world.CONFIG])
        others = [word for word in command if not word.startswith("-Dmaven.repo.local=")]
        return super().start(host, [own, *others], environ, **switches)

    def start_all(self):
        """Forms anew: the names stay, the ids do not."""
        self.kill(*self.running)
        self.formed += 1
        self.form(len(self.ids), self.formed, toml=self.toml, environ=self.environ)
        return self

    def task(self, operation, **given):
        """Run with nothing but the cluster's secret. A dry run must write nothing."""
        given = {"cluster_secret": world.SECRET, "read_timeout": 3.0, **given}
        writes = Writes(self)
        try:
            return run(operation, self, self.hosts, folder=str(self.folder), **given)
        finally:
            if given.get("check_mode"):
                writes.assert_none()

    def refusal(self, operation, may_write=False, **given):
        """Return the error of a task. A refused one must have written nothing."""
        writes = Writes(self)
        with pytest.raises(AetherError) as error:
            self.task(operation, **given)
        if error.value.kind in ("refused", "bad_input") and not may_write:
            writes.assert_none()
        return error.value

    def provide(self, *artifacts, **manifest):
        """Put a JAR of each slice on every host. ``manifest``: options of slice_jar."""
        for name in artifacts:
            for disk in self.hosts.folders.values():
                slice_jar(Path(disk.path, path_of(name)), name, **manifest)

    def hosts_with(self, name):
        """List the hosts that have the JAR of an artifact."""
        disks = self.hosts.folders
        return [host for host in disks if Path(disks[host].path, path_of(name)).is_file()]

    def in_session(self, function):
        """Return ``function(session)``, for a session that has looked at the members."""

        def operation(_params, session):
            session.look()
            return function(session)

        return self.task(SimpleNamespace(ARGUMENT_SPEC={}, run=operation))

    def apply(self, text):
        """Send a blueprint as another tool does, and wait until its slices run."""
        answer = self.request("n1", "POST", "/api/v1/blueprints", text)
        assert answer.status == 200, answer.body
        self.settle()

    def scale(self, name, count):
        """Set a count as the autoscaler does, and wait for the instances."""
        self.request("n1", "POST", "/api/v1/scale", {"artifact": name, "instances": count})
        self.settle()

    def settle(self):
        self.until(lambda: self.active() == self.wanted())

    def wanted(self):
        """Artifact -> its count."""
        targets = self.running["n1"].state.targets
        return {name: target["instances"] for name, target in targets.items()}

    def build(self, version, more="", *migrations):
        """The options of aether_deploy for this version."""
        routes, text = [("GET", "/cart/count", "public")], SHOP % (version, version) + more
        slice_jar(
            self.folder / ("cart-%s.jar" % version), "org.example:cart:" + version, (), routes
        )
        file = self.folder / ("shop.jar" if migrations else "shop.toml")
        blueprint_jar(file, text, *migrations) if migrations else file.write_text(text)
        return {"src": str(file), "check_path": "/cart/count", **QUICK}

    def serving(self):
        return {
            self.request(i, "GET", "/cart/count", application=True).body.get("from")
            for i in self.ids
        }

    def switch_all(self, **switches):
        for host in self.ids:
            self.switch(host, **switches)

    def active(self):
        """Artifact -> active instances."""
        return {
            entry["artifact"]: sum(i["state"] == "ACTIVE" for i in entry["instances"])
            for entry in self.get("n1", "/slices").get("slices", [])
        }

    def attention(self):
        return " ".join(entry["sentence"] for entry in self.task(info, keeper_port=0)["attention"])

    def blueprints(self):
        return sorted(b["id"] for b in self.get("n1", "/blueprints").get("blueprints", []))


class FiveMembers(Members):
    ids = ("n1", "n2", "n3", "n4", "n5")
