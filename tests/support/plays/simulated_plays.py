# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Commands of plays on simulated nodes: the operations that each play calls, in its order.

No Ansible runs, and no host. tests/faults/test_advice_on_hosts.py has what needs them.
"""

from __future__ import annotations

import re
import shlex
from dataclasses import replace
from pathlib import Path
from unittest import mock

from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.release import ALPHA, RC4
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.standby import Standby
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import path_of
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.liveness import hangs
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    blueprint,
    counts,
    deploy,
    routes,
    slice_jars,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    hung_nodes,
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    drain,
    node,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    examination,
    info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    note_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keepers import report_from
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.wanted_node import (
    wanted_node,
)
from simrc4.world import REPOSITORY

from support.clusters.fakes import host, parameters, start_of
from support.clusters.rc4_members import OPEN, Members
from support.clusters.routed import RoutedCluster, artifact
from support.files.slice_jars import slice_jar
from support.hosts.compared_hosts import RELEASE, as_written
from support.hosts.disks import LocalDisks
from support.plays.rc4_plays import STATES, Site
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
VARIABLES = {"aether_repositories": ["local", "builtin"]}
CART = artifact("cart")
ROUTES = [("GET", "/cart", "public")]


class Plays:
    """``drift``: member -> what its host shows until a play starts its node again.

    ``note``: of a switchover, on every host. ``reports``: of the keepers, if there are any.
    """

    def __init__(self, folder, patches):
        self.folder, self.patches = folder, patches
        self.drift, self.note, self.reports = {}, Standby(), {}
        self.expected_starts = set()  # if a case says which nodes the remedy may start
        self.validates = True  # aether_validate_certs of the play that runs
        self.counts = {}  # slice_instances, if the inventory has them
        self.file = folder / "shop.toml"  # what people give as FILE
        for module in (examination, hung_nodes):
            patches.setattr(module, "ask_keepers", lambda *_where: self.reports)

    def close(self):
        pass

    def have_saved(self, **differs):
        self.reports = dict.fromkeys(self.names, report_from({**SAVED, **differs}))
        for name, report in self.reports.items():
            self.reports[name] = replace(report, standby=self.note)

    def status(self):
        """Return the findings, and the lines that the play prints."""
        options = {"gather": ["members", "certificate"], "keeper_port": int(bool(self.reports))}
        options.update(self.counts)
        with mock.patch.object(info, "attention_lines", wraps=info.attention_lines) as printing:
            table = self.task(info, compare=True, hosts=self.hosts(), **options)["table"]
        return printing.call_args.args[0], table

    def run(self, command):
        """Raises AetherError."""
        play = re.search(r"pragmatica\.aether\.(\w+)", command)[1]
        words = [word.partition("=") for word in shlex.split(command)]
        given = {name.removeprefix("aether_"): value for name, is_set, value in words if is_set}
        if play not in CHANGES:
            return getattr(self, play)(**given)
        options = {"recover": True} if play == "recover" else {}
        if "remove" in given:
            options.update(remove=given["remove"].split(","), remove_dead="remove_dead" in given)
        if "replace" in given:
            options["replace"] = given["replace"]
        if "old_host" in given:  # as aether_plan/tasks/fence.yml
            self.cluster.stop(given["replace"])
            options["confirmed_dead"] = [given["replace"]]
        if "confirm_dead" in given:
            options["confirmed_dead"] = given["confirm_dead"].split(",")
        with mock.patch.object(self, "validates", given.get("validate_certs") != "false"):
            return self.change(CHANGES[play], **options)

    def scale_slices(self, artifact=None, instances=None, **file):
        if not (file or artifact):
            return self.task(blueprint, stable_for=0.0, **self.counts)
        if file:
            return self.task(blueprint, src=str(self.file), stable_for=0.0)
        return self.task(blueprint, artifact=artifact, instances=int(instances), stable_for=0.0)

    def deploy(self, blueprint, allow_standby=""):
        assert self.note.gets_traffic or allow_standby == "true", "deploy.yml refuses a standby"
        return self.task(deploy, src=str(self.file), min_healthy_time=0.0, **self.counts)

    def restore_state(self, state_host="", state_path=""):
        return self.task(state, path=state_path or str(self.folder / "saved"), stable_for=0.0)

    def migrations(self, migration_retry=None):
        return self.task(application, retry=migration_retry, timeout=10.0)


class April(Plays):
    """Members that run two instances of the cart. ``given``: options of every task."""

    GENERATION = ALPHA
    CLUSTER = RoutedCluster

    def __init__(self, folder, patches, size=3, **switches):
        super().__init__(folder, patches)
        self.cluster = self.CLUSTER(size, time_factor=0.03, routed="org.example", **switches)
        self.names, self.unreachable = self.cluster.ids, set()
        self.disks = LocalDisks(folder, [f"n{number}" for number in range(1, 8)])
        self.cluster.key = next(iter(self.cluster.api_keys), "")
        self.given = {"api_key": self.cluster.key}
        self.peers = dict.fromkeys(self.names, self.names)
        self.started = []
        self.disabled = []
        self.cluster.start_all()
        self.first_deployment()
        self.cluster.wait_for_quiet()

    def first_deployment(self):
        self.put_jar(CART)
        self.cluster.deploy("shop", cart=2)

    def close(self):
        self.cluster.close()

    def jar_on(self, name, coordinates=CART):
        return Path(self.disks.folders[name].path, path_of(coordinates))

    def put_jar(self, coordinates):
        content = slice_jar(
            self.folder / "built" / "slice.jar", coordinates, (), ROUTES
        ).read_bytes()
        for name in self.disks.folders:
            self.jar_on(name, coordinates).parent.mkdir(parents=True, exist_ok=True)
            self.jar_on(name, coordinates).write_bytes(content)

    def distort(self, name, **fields):
        """Change what a node answers, until it ends. For faults that no switch makes."""
        read_view, process = v1.read_view, self.cluster.nodes[name]

        def distorted(client, endpoint):
            view = read_view(client, endpoint)
            runs = self.cluster.nodes[name] is process and name in self.cluster.running()
            return replace(view, **fields) if endpoint.name == name and runs else view

        self.patches.setitem(vars(v1), "read_view", distorted)

    def task(self, operation, on_host=None, **options):
        known = {"endpoints": self.cluster.endpoint_list(self.names), "read_timeout": 0.7}
        params = parameters(operation, **{**known, **self.given, **options})
        with Session(params, on_host=on_host, disks=self.disks, folder=str(self.folder)) as session:
            return operation.run(params, session)

    def hosts(self):
        return [self._host(name) for name in self.names]

    def _host(self, name):
        entry = host(self.cluster, name)
        if name in self.unreachable:
            return {**entry, "seen": {}}
        peers = [host(self.cluster, peer)["peer"] for peer in self.peers.get(name, ())]
        seen, runs = entry["seen"], name in self.cluster.running()
        if peers:
            seen.update(as_written(name, peers, VARIABLES), standby=vars(self.note))
            entry["wanted"] = wanted_node(VARIABLES, name, seen)
        seen.update(active=runs, hangs=runs and hangs(entry["management_port"]))
        seen.update(has_drains=True, **self.drift.get(name, {}))
        return {**entry, "wanted_release": RELEASE, "keeper_port": 1}

    def change(self, change, **options):
        """As change_members.yml and full_restart.yml."""
        if change != "full_restart":
            self.task(drain, state="settled")
        options.update(hosts=self.hosts(), allow_overload=True, **self.counts)
        plan = self.task(plan_info, change=change, **options)["plan"]
        if plan["counts_first"]:
            room = {
                "leaving": options["remove"],
                "most_instances": plan["steps"][0]["most_instances"],
            }
            if self.task(counts, **room, **self.counts).get("needs_new_plan"):
                plan = self.task(plan_info, change=change, **options)["plan"]
        if plan["copies_jars"]:
            self.task(slice_jars)
        saves = plan["save"] and not options.get("recover")  # that takes the keepers' state
        if saves:
            self.task(state, state="saved", allow=["blueprint"], path=str(self.folder / "saved"))
        for name in self.cluster.running() if plan["anew"] else ():
            self.cluster.stop(name)
        for step in plan["steps"]:
            self.step(step)
        self.names = plan["members"]
        if saves:
            self.restore_state()
        self._verify()
        if (plan["counts_first"] or plan["counts_last"]) and not self.counts:
            self.task(counts, has_shrunk=change == "remove")

    def step(self, step, **options):
        def service(_module, arguments):
            if arguments.get("enabled") is False:
                self.disabled.append(step["node"])
            return self._service(step["node"], arguments["state"], step.get("peers"))

        state = STATES.get(step.get("action"), "restarted")
        return self.task(node, service, name=step["node"], state=state, step=step, **options)

    def _service(self, name, state, peers):
        cluster = self.cluster
        if name in cluster.running() and state != "started":
            (cluster.kill if cluster.nodes[name].frozen else cluster.stop)(name)
        if state == "stopped":
            return {"changed": True, "changed_files": []}
        if name not in cluster.running():
            if peers:  # a step of a plan writes the node's files
                self.peers[name] = peers
                self.drift.pop(name, None)
            cluster.start(name, self.peers[name])
            self.started.append(name)
        return {
            "changed": True,
            "changed_files": [],
            "start": start_of(cluster, name, release=RELEASE),
        }

    def _verify(self):
        """As verify.yml."""
        for _restart in range(5):
            try:
                options = {"require": "complete", "timeout": 3.0, "settle_timeout": 3.0}
                stuck = self.task(quorum_check, **options)["restart"]
            except AetherError as error:
                stuck = error.data.get("restart")
                if not stuck:
                    raise
            if not stuck:
                break
            for name in stuck:
                self.step({"node": name})
        self.task(drain, state="settled")
        if self.counts:
            self.task(counts, **self.counts)
        if self.task(info)["routes"]["problems"]:
            self.task(routes)


class Rc4(Plays):
    """Members on a simulated clock, which run the cart. A full restart applies it again."""

    GENERATION = RC4
    BLUEPRINT = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'

    def __init__(self, folder, patches, size=3, **switches):
        super().__init__(folder, patches)
        self.site = Site(size, **switches)
        self.world, self.task = self.site.world, self.site.task
        self.wanted = {}  # of the inventory
        patches.setattr(self.site, "host", self._host)
        jar = slice_jar(folder / "cart.jar", CART, (), ROUTES).read_bytes()
        for name in ("n1", "n2", "n3", "n4", "n5"):
            self.world.disks[name].files[f"{REPOSITORY}/{path_of(CART)}"] = jar
        self.change("start")

    @property
    def names(self):
        return self.site.names

    def hosts(self):
        return [self._host(name) for name in self.names]

    def _host(self, name):
        entry, process = Site.host(self.site, name), self.world.running.get(name)
        if entry["seen"]:
            command = ["java", "--peers=" + ",".join(entry["seen"]["peers"])]
            entry["seen"].update(foreign=[], command=command, standby=vars(self.note))
            entry["seen"].update(hangs=bool(process and process.switches.hang))
            entry["seen"].update(self.drift.get(name, {}))
        return {**entry, "keeper_port": 1, "wanted": self.wanted}

    def change(self, change, **options):
        self.site.touched.clear()
        self.site.play(change, **options)
        for name in self.site.touched:
            self.drift.pop(name, None)
        if not self.world.get("n1", "/blueprints").get("blueprints"):
            self.world.request("n1", "POST", "/api/v1/blueprints", self.BLUEPRINT)
            note = {"key": note_of("org.example:shop:1.0.0"), "value": as_note(self.BLUEPRINT)}
            self.world.request("n1", "POST", "/api/v1/config", note)
        self.world.advance(100)
        if self.counts:
            self.task(counts, **self.counts)


class Rc4WithDisks(Plays):
    """For plays of applications. It changes no member."""

    GENERATION = RC4

    def __init__(self, folder, patches, **switches):
        super().__init__(folder, patches)
        self.cluster = Members(folder, OPEN + '[database]\nname = "shop"\n', **switches).start_all()
        self.task = self.cluster.task

    def close(self):
        self.cluster.close()

    def hosts(self):
        return []
