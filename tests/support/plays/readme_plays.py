# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whole runs with README's settings on simulated nodes: aether_graceful, and a share of instances.

Each run calls the operations of its playbook and roles, in their order. The collection builds the
steps and the last lines. There are no keepers and no load balancer.
"""

from __future__ import annotations

import contextlib
import shutil
import tempfile
from dataclasses import dataclass, field

import pytest
from ansible import constants
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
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
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    drain,
    node,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.run_end import build_run_end
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.urgent_restart import (
    build_own_part,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState

from support.clusters.fakes import parameters
from support.clusters.routed import RoutedCluster, artifact
from support.clusters.run_rules import planned_drains
from support.files.slice_jars import slice_jar
from support.hosts.compared_hosts import OLDER
from support.plays.simulated_plays import April

KEYS = {"ADMIN": "key-of-the-admin", "OPERATOR": "key-of-the-operator"}
SLICES = ("cart", "mail")
TOPICS = {"publishers": "cart=messaging.orders", "subscribers": "mail=messaging.orders"}
VARIABLES = {"aether_graceful": True, "aether_keeper": False, "aether_balancer_delay": 0}
SCALING_CHANGES = ("start", "add", "remove", "replace")
QUICK = {"min_healthy_time": 0.3, "revert_after": 0.3}
NEVER = 1e6  # seconds


class ClusterWithKeys(RoutedCluster):
    def _read(self, *arguments):
        settings = super()._read(*arguments)
        settings.keys = dict(self.api_keys)
        settings.open = False
        return settings


@dataclass
class Run:
    """One command. ``folder``: its temporary one on the controller.

    ``promised``: the members that its plan drains. ``undrained``: those that stopped with slices.
    """

    folder: str
    is_dry: bool = False
    results: dict = field(default_factory=dict)  # as its tasks register them
    promised: set = field(default_factory=set)
    undrained: set = field(default_factory=set)

    @property
    def plan(self):
        return self.results["aether__plan"]["plan"]

    @property
    def summary(self):
        return "\n".join(self.plan["summary"])

    @property
    def variables(self):
        return {**VARIABLES, **self.results, "ansible_check_mode": self.is_dry}


class ReadmePlays(April):
    """The application "shop", which an ADMIN has deployed. ``last``: the latest run.

    Each play returns its last lines, or raises AetherError.
    """

    CLUSTER = ClusterWithKeys

    def __init__(self, folder, patches, size=3, share="80%", **switches):
        self.share = share
        self.last = None
        self.notes_folder = folder / "controller" / "pragmatica.aether"
        patches.setenv("XDG_STATE_HOME", str(self.notes_folder.parent))
        keys = {key: role for role, key in KEYS.items()}
        switches = {**TOPICS, "gossip_gives_up": NEVER, **switches}
        super().__init__(folder, patches, size, api_keys=keys, **switches)

    def first_deployment(self):
        self.deploy("1.0.0")

    # --- the inventory

    def use_key(self, role):
        self.given["api_key"] = KEYS[role]

    def add_hosts(self, *names):
        for name in names:
            self.cluster.add_member(name)
        self.names = [*self.names, *names]

    def name_another_jar(self):
        runs = {"release": OLDER, "running_jar": f"/opt/aether/releases/{OLDER}/aether-node.jar"}
        self.drift = dict.fromkeys(self.names, runs)

    def give_new_host(self, name):
        """The inventory gives the member's id to an empty host with another address."""
        others = [other for other in self.names if other != name]
        self.drift = dict.fromkeys(others, {"peers": [host["peer"] for host in self.hosts()]})
        self.drift[name] = {"active": False}
        self.cluster.add_member(name)
        del self.peers[name]
        shutil.rmtree(self.disks.folders[name].data)
        self.jar_on(name).parent.mkdir(parents=True)

    def lose_host(self, name):
        """The member dies, and gets a new host."""
        self.cluster.kill(name)
        self.give_new_host(name)
        for other in sorted(set(self.names) - {name}):
            self.cluster.wait(lambda n=other: name not in self.cluster.nodes[n].links, "the loss")

    def hosts(self):
        return [{**host, "graceful": True} for host in super().hosts()]

    # --- the plays

    def drain(self, dry=False, **options):
        """An own play with aether_drain."""
        self._begin(dry)
        return self.task(drain, **options)["msg"]

    def scale_slices(self, dry=False, **options):
        self._begin(dry)
        self.task(blueprint, validate_only=True, slice_instances=self.share, **options)
        self.task(drain, state="settled")
        return self.task(blueprint, slice_instances=self.share, stable_for=0.0, **options)["msg"]

    def deploy(self, version, dry=False, application="shop", slices=None):
        """``slices``: the instances of each slice. By default, three of each of SLICES."""
        text = f'id = "{artifact(application, version)}"\n'
        for name, count in (slices or dict.fromkeys(SLICES, 3)).items():
            coordinates = artifact(name, version)
            slice_jar(self.folder / f"{name}.jar", coordinates, (), [("GET", f"/{name}", "public")])
            text += f'[[slices]]\nartifact = "{coordinates}"\ninstances = {count}\n'
        self.file.write_text(text)
        self._begin(dry)
        self.task(drain, state="settled")
        options = {**QUICK, "allow": ["no_check_path", "small_heap"]}
        return self.task(deploy, src=str(self.file), slice_instances=self.share, **options)["msg"]

    def change(self, change, dry=False, **options):
        """As change_members.yml."""
        self._begin(dry)
        self.task(drain, state="settled")
        self._plan(change, options)
        if self.last.plan["counts_first"]:
            self._lower_counts(change, options)
        if self.last.plan["copies_jars"]:
            self.task(slice_jars)
        steps = self.last.plan["steps"]
        stopping = [step["node"] for step in steps if step["action"] in ("restart", "stop")]
        self.last.promised = planned_drains(self.last.summary, stopping)
        for number, step in enumerate(steps):
            state = self._state(step["host"])
            self._step(build_own_part(state, state.plan.steps[number], self.last.variables))
        lines = self._verify()
        if not dry:
            self.names = self.last.plan["members"]
        return "\n".join(lines)

    # --- their parts

    def _begin(self, is_dry):
        self.last = Run(tempfile.mkdtemp(dir=self.folder), is_dry)
        self.patches.setattr(constants, "DEFAULT_LOCAL_TMP", self.last.folder)

    def task(self, operation, on_host=None, **options):
        """As in the action plugin, ``members`` chooses the endpoints."""
        endpoints = self.cluster.endpoint_list(options.get("members", self.names))
        known = {"endpoints": endpoints, "read_timeout": 3.0}
        params = parameters(operation, **{**known, **self.given, **options})
        where = {"on_host": on_host, "disks": self.disks, "folder": self.last.folder}
        with Session(params, check_mode=self.last.is_dry, **where) as session:
            return operation.run(session.params, session)

    def _state(self, host):
        hostvars = {
            each["host"]: {**self.last.results, "aether__host": each["seen"]}
            for each in self.last.results["hosts"]
        }
        return RunState(hostvars, host)

    def _plan(self, change, options):
        """As aether_plan/tasks/plan.yml."""
        hosts = self.last.results["hosts"] = self.hosts()
        self.last.results["aether__plan"] = self.task(
            plan_info,
            change=change,
            hosts=hosts,
            new_node_first=True,
            key_role="OPERATOR",
            allow_overload=True,
            slice_instances=self.share if change in SCALING_CHANGES else None,
            **options,
        )

    def _lower_counts(self, change, options):
        """As aether_plan/tasks/lower_counts.yml."""
        room = self.task(
            counts,
            slice_instances=self.last.plan["slice_instances"],
            leaving=options.get("remove", []),
            most_instances=self.last.plan["steps"][0]["most_instances"],
        )
        if room.get("needs_new_plan"):
            self._plan(change, options)

    def _step(self, step):
        """As aether_roll/tasks/step.yml."""

        def on_host(module, arguments):
            if module != "_aether_service" or self.last.is_dry:
                return {"changed": True, "changed_files": []}
            return self._service(step.node, arguments.get("state", "started"), list(step.peers))

        if step.quorum_before:
            self.task(quorum_check, members=list(step.quorum_before), timeout=45.0)
        if step.state:
            try:
                done = self.task(
                    node, on_host, name=step.node, state=step.state, step=step.as_data()
                )
            except AetherError:
                self._despite_failure(drain, state="settled")
                raise
            assert not done.get("falls_back"), done["msg"]
        if step.restores_counts_among:
            self._despite_failure(drain, state="settled", members=list(step.restores_counts_among))
        if step.raised_counts and not self.last.is_dry:
            members = [*step.running, step.node]
            self._despite_failure(counts, counts=dict(step.raised_counts), members=members)
        if step.quorum_after:
            self.task(quorum_check, members=list(step.quorum_after), timeout=45.0)

    def _service(self, name, state, peers):
        stops = state != "started" and name in self.cluster.running()
        if stops and self.cluster.get(name, "/api/node/slices").get("slices"):
            self.last.undrained.add(name)
        return super()._service(name, state, peers)

    def _despite_failure(self, operation, **options):
        with contextlib.suppress(AetherError):
            self.task(operation, **options)

    def _end(self):
        return build_run_end(self._state(self.last.plan["everyone"][0]), self.last.variables)

    def _verify(self):
        """As aether_verify/tasks/main.yml, for members that need no further restart."""
        results = self.last.results
        end = self._end()
        members = {"members": list(end.members)}
        if end.restores_counts_first:
            self._despite_failure(drain, state="settled", **members)
        if not self.last.is_dry:
            patience = {"timeout": 60.0, "settle_timeout": end.settle_timeout}
            health = self.task(quorum_check, require=end.require, **patience, **members)
            assert not health["restart"], health["msg"]
            results["aether__health"] = health
        if end.ends_drains:
            self.task(drain, state="settled", **members)
        if end.slice_instances:
            rule = {"slice_instances": end.slice_instances}
            results["aether__counts"] = self.task(counts, **rule, **members)
        results["aether__status"] = self.task(info, settle_timeout=end.settle_timeout, **members)
        if self._end().repairs_routes:
            self.task(routes, **members)
            results["aether__status"] = self.task(info, **members)
        end = self._end()
        assert not end.msg, end.msg
        assert end.has_enough_instances, end.unsettled
        return end.closing_lines


@contextlib.contextmanager
def readme_plays(folder, size=3, **options):
    with (
        pytest.MonkeyPatch.context() as patches,
        contextlib.closing(ReadmePlays(folder, patches, size, **options)) as plays,
    ):
        yield plays
