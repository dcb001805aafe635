# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cases by which test_advice.py walks cluster/remedies.py, and the clusters that they run on.

A case is a generator. Before its ``yield`` it causes the finding. Afterwards it does what the
sentence leaves to people, if anything.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path
from unittest import mock

from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.standby import Standby
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.remedies import play_for
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    blueprint,
    counts,
    deploy,
    slice_jars,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    hung_nodes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    examination,
    info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keepers import report_from
from simrc4.world import REPOSITORY

from support.clusters.rc4_members import CART, OPEN, SHOP, FiveMembers
from support.files.slice_jars import slice_jar
from support.plays.rc4_plays import Site
from support.plays.status_results import SAVED

CHANGES = {
    "site": "start",
    "rolling_restart": "restart",
    "add_node": "add",
    "remove_node": "remove",
    "replace_node": "replace",
    "upgrade": "upgrade",
    "full_restart": "full_restart",
    "recover": "full_restart",
}


@dataclass(frozen=True)
class Case:
    """``needs_hosts``: the playbook cannot run here, so the case itself removes the cause."""

    code: str
    steps: Callable[..., Iterator[None]]
    on: type
    standby: bool
    needs_hosts: bool
    options: dict = field(default_factory=dict)  # for that cluster

    @property
    def name(self) -> str:
        return f"{self.code}-{self.steps.__name__}{'-standby' * self.standby}"

    @property
    def play(self) -> str:
        return play_for(self.code, in_standby=self.standby)


class Cases(list):
    def __call__(self, code, on=None, standby=False, needs_hosts=False, **options):
        """Decorate a generator as a case."""

        def add(steps):
            self.append(Case(code, steps, on or Nodes, standby, needs_hosts, options))
            return steps

        return add


class Advised:
    """A cluster that ``status`` is asked about.

    ``drift``: member -> what its host shows until a playbook starts its node again.
    ``note``: of a switchover, on every host. ``reports``: of the keepers, if there are any.
    ``given``: further options of ``status``.
    """

    def __init__(self, folder, patches):
        self.folder = folder
        self.patches = patches
        self.drift = {}
        self.note = Standby()
        self.reports = {}
        self.given = {}
        for module in (examination, hung_nodes):
            patches.setattr(module, "ask_keepers", lambda *_where: self.reports)

    def close(self):
        pass

    def have_saved(self, **differs):
        report = replace(report_from({**SAVED, **differs}), standby=self.note)
        self.reports = dict.fromkeys(self.names, report)

    def status(self):
        """Return the findings, and the lines that the playbook prints."""
        options = {"gather": ["members", "certificate"], "keeper_port": int(bool(self.reports))}
        with mock.patch.object(info, "attention_lines", wraps=info.attention_lines) as printing:
            result = self.task(info, compare=True, hosts=self.hosts(), **options, **self.given)
        return printing.call_args.args[0], result["table"]

    def run(self, command):
        """Call the operation that decides in this playbook. Raises AetherError."""
        playbook = re.search(r"pragmatica\.aether\.(\w+)", command)[1]
        words = [word.partition("=") for word in shlex.split(command)]
        variables = {name.removeprefix("aether_"): value for name, sign, value in words if sign}
        self.play(playbook, variables)


class Nodes(Advised):
    """For the playbooks that change members. A full restart applies the cart again."""

    def __init__(self, folder, patches, size=3, **switches):
        super().__init__(folder, patches)
        self.site = Site(size, **switches)
        self.world = self.site.world
        self.task = self.site.task
        self.wanted = {}  # of the inventory
        self.validates = True  # aether_validate_certs of the playbook that runs
        patches.setattr(self.site, "host", self._host)
        jar = slice_jar(folder / "cart.jar", CART, (), [("GET", "/cart", "public")]).read_bytes()
        for name in ("n1", "n2", "n3", "n4", "n5"):
            self.world.disks[name].files[f"{REPOSITORY}/{path_of(CART)}"] = jar
        self.play("site", {})

    @property
    def names(self):
        return self.site.names

    def hosts(self):
        return [self._host(name) for name in self.names]

    def distort(self, name, **fields):
        """Change what a node answers, until it ends. For faults that no switch makes."""
        read_view = API.read_view
        process = self.world.running[name]

        def distorted(client, endpoint):
            view = read_view(client, endpoint)
            is_affected = endpoint.name == name and self.world.running.get(name) is process
            return replace(view, **fields) if is_affected else view

        self.patches.setitem(vars(API), "read_view", distorted)

    def play(self, playbook, variables):
        if playbook == "scale_slices":
            count = int(variables["instances"])
            self.task(blueprint, artifact=variables["artifact"], instances=count, stable_for=0.0)
            return
        options = {"recover": True} if playbook == "recover" else {}
        if "remove" in variables:
            options["remove"] = variables["remove"].split(",")
            options["remove_dead"] = "remove_dead" in variables
        if "replace" in variables:
            options["replace"] = variables["replace"]
            options["confirmed_dead"] = variables["confirm_dead"].split(",")
        self.site.touched.clear()
        with mock.patch.object(self, "validates", variables.get("validate_certs") != "false"):
            self.site.play(CHANGES[playbook], **options)
        for name in self.site.touched:
            self.drift.pop(name, None)
        if not self.world.get("n1", "/blueprints").get("blueprints"):
            self.world.request("n1", "POST", "/api/v1/blueprints", SHOP % ("1.0.0", "1.0.0"))
        self.world.advance(100)

    def _host(self, name):
        entry = Site.host(self.site, name)
        process = self.world.running.get(name)
        if seen := entry["seen"]:
            seen.update(foreign=[], command=["java"])
            seen.update(standby=vars(self.note) if seen["peers"] else {})
            seen.update(hangs=bool(process and process.switches.hang))
            seen.update(self.drift.get(name, {}))
        return {**entry, "keeper_port": 1, "wanted": self.wanted}


class Applications(Advised):
    """For the playbooks that change applications. Five members run three instances of the cart.

    ``release``: the options of aether_deploy for what people give as FILE.
    """

    def __init__(self, folder, patches, **switches):
        super().__init__(folder, patches)
        self.cluster = FiveMembers(folder, OPEN + '[database]\nname = "shop"\n', **switches)
        self.cluster.start_all()
        self.names = self.cluster.ids
        self.task = self.cluster.task
        self.saved = str(folder / "saved")
        self.release = self.cluster.build("1.0.0")
        self.task(deploy, **self.release)

    def close(self):
        self.cluster.close()

    def hosts(self):
        seen = {"active": True, "foreign": [], "peers": ["n1"], "standby": vars(self.note)}
        wanted = {"repositories": ["local"]}
        return [
            {"id": name, "host": name, "in_play": True, "seen": seen, "wanted": wanted}
            for name in self.names
        ]

    def jar_on(self, name, artifact=CART):
        return Path(self.cluster.hosts.folders[name].path, path_of(artifact))

    def post(self, path, body):
        assert self.cluster.request("n1", "POST", f"/api/v1{path}", body).status == 200

    def scale(self, count):
        self.post("/scale", {"artifact": CART, "instances": count})

    def play(self, playbook, variables):
        rule = {name: self.given[name] for name in self.given.keys() & {"slice_instances"}}
        if playbook == "site":
            self.task(slice_jars)
            self.task(counts, **rule)
        elif playbook == "deploy":
            assert self.note.gets_traffic or variables["allow_standby"] == "true"
            self.task(deploy, **self.release, **rule)
        elif playbook == "restore_state":
            self.task(state, path=self.saved, stable_for=0.0)
        elif playbook == "migrations":
            self.task(application, retry=variables["migration_retry"], timeout=10.0)
        elif "artifact" in variables:
            count = int(variables["instances"])
            self.task(blueprint, artifact=variables["artifact"], instances=count, stable_for=0.0)
        else:
            self.task(blueprint, src=self.release["src"], stable_for=0.0)
