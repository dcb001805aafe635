# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clusters whose inventory can differ from their machines, for the slips of an operator.

Elsewhere in the tests, a member's id is also its host and its address. Here an id belongs to a
unit on a machine, and the inventory only claims which machine has which.
"""

from __future__ import annotations

import math
import re
from collections import defaultdict
from dataclasses import dataclass, field, replace
from functools import cache
from typing import NamedTuple
from unittest import mock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    FILTER_OUTDATED,
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.identity import (
    explain,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan.identities import (
    identity_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.wanted_node import (
    wanted_node,
)
from simrc4.free_ports import free_ports

from support.hosts.compared_hosts import RELEASE, as_written
from support.plays.rc4_plays import Site
from support.plays.readme_plays import ReadmePlays
from support.plays.simulated_plays import CHANGES, VARIABLES

NEWER = "fedcba987654"
JAR = {"name": "1.0.0-alpha", "generation": "alpha", "is_later": False}


class Interrupted(BaseException):
    """As Ctrl-C, which lets no task clean up."""


class Entry(NamedTuple):
    """A host of the inventory."""

    machine: str
    id: str


@dataclass
class Machine:
    """``id``, ``peers``: of its unit. Empty without one."""

    id: str = ""
    peers: list = field(default_factory=list)
    release: str = RELEASE
    is_enabled: bool = False
    is_dead: bool = False


@cache
def _files(node, peers, wanted_id):
    """Return what is on a machine, and what the inventory makes of it. Rendering is slow."""
    written = as_written(node, list(peers), VARIABLES)
    return written, wanted_node(VARIABLES, wanted_id, written)


class Machines:
    """``inventory``: the group aether_nodes, by host name. ``outside``: other hosts' machines.

    ``touched``: the members whose services a command has started or stopped.
    """

    def set_up(self, size):
        names = [f"n{number}" for number in range(1, size + 1)]
        self.inventory = {name: Entry(name, name) for name in names}
        self.members = names  # at first
        self.outside = {}
        self.machines = defaultdict(Machine, {name: Machine(name) for name in names})
        self.touched = []
        self.interrupted = None  # a command, and how many steps it has made

    def new_machine(self):
        name = f"n{len(self.machines) + 1}"
        self.machines[name] = Machine()
        return name

    @property
    def entries(self):
        return {entry.id: entry for entry in self.inventory.values()}

    @property
    def names(self):
        return list(self.entries)

    @names.setter
    def names(self, _members):
        """No playbook edits the inventory."""

    def check_new_hosts(self, plan):
        """As the role aether_preflight, which refuses the unit of another member there."""
        hosts = read_hosts(self.hosts())
        everyone = [identity_of(host) for host in hosts]
        for own in everyone:
            if own.wanted in plan["new"] and own.differs:
                raise AetherError("preflight", explain(own, everyone))

    def running_ids(self):
        return sorted(machine.id for name, machine in self.machines.items() if self.runs(name))

    def options_of(self, command):
        """Return the playbook, and the options of _aether_plan_info that its variables become."""
        given = dict(re.findall(r"-e aether_(\w+)=(\S+)", command))
        options = {name: value == "true" or value for name, value in given.items()}
        if "remove" in options:
            options["remove"] = options["remove"].split(",")
        if "confirm_dead" in options:
            options["confirmed_dead"] = options.pop("confirm_dead").split(",")
        playbook = command.split()[0]
        if playbook == "recover":
            options["recover"] = True
        return playbook, options


class AprilMachines(Machines, ReadmePlays):
    """README's settings, with an OPERATOR key for the changes of members.

    The steps of five members do without drains, which would take most of the time.
    """

    def __init__(self, folder, patches, size):
        self.set_up(size)
        self.ports = None
        self.is_graceful = size == 3
        self.wanted_release = RELEASE
        self._steps_left = math.inf
        self._is_status = False  # only that playbook compares the packet filters
        self._admitted = set()  # the peers for which the last change has renewed them
        super().__init__(folder, patches, size, heap_mb=2048)
        for machine in self.machines.values():
            machine.peers = [self._peer(entry) for entry in self.inventory.values()]
            machine.is_enabled = True

    def address(self, machine):
        if self.ports is None:
            self.ports = defaultdict(free_ports, self.cluster.ports)
        return f"127.0.0.1:{self.ports[machine][0]}"

    def runs(self, machine):
        node = self.machines[machine].id
        port = int(self.address(machine).partition(":")[2])
        return node in self.cluster.running() and self.cluster.ports[node][0] == port

    def stop(self, *machines, dies=False):
        """Return when the others have noticed, and have a leader if they can."""
        ids = [self.machines[machine].id for machine in machines]
        for machine, node in zip(machines, ids):
            (self.cluster.kill if dies else self.cluster.stop)(node)
            self.machines[machine].is_dead = dies
        for other in self.cluster.running():
            links = self.cluster.nodes[other].network.links
            self.cluster.wait(lambda links=links: not links.keys() & ids, f"{other} to notice")
        self.cluster.wait_for_quiet()

    def status(self):
        self._begin(False)
        options = {"gather": ["members"], "slice_instances": self.share}
        with mock.patch.object(self, "_is_status", True):
            return self.task(info, compare=True, hosts=self.hosts(), **options)

    def run(self, command, dry=False):
        """Return the last lines. Raises AetherError."""
        playbook, options = self.options_of(command)
        self.use_key("ADMIN" if playbook in ("deploy", "full_restart", "recover") else "OPERATOR")
        if playbook == "deploy":
            return self.deploy("1.1.0", dry)
        self.wanted_release = NEWER if playbook == "upgrade" else self.wanted_release
        try:
            if CHANGES[playbook] == "full_restart":
                return self._full_restart(dry, options)
            return self.change(CHANGES[playbook], dry, **self._with_old_host(dry, options))
        finally:
            if NEWER not in (machine.release for machine in self.machines.values()):
                self.wanted_release = RELEASE

    def interrupt(self, command, steps):
        """End the command after so many steps. After the last one, it has not verified anything."""
        self._steps_left = steps
        with pytest.raises(Interrupted):
            self.run(command)
        self._steps_left = math.inf
        self.interrupted = command, steps

    def last_plan(self):
        return self.last.results.get("aether__plan", {}).get("msg", "")

    def situation(self):
        """Return the machines and the inventory, without the ports that each cluster draws."""
        machine_at = {self.address(name): name for name in self.machines}
        units = [
            (name, self.runs(name), *(machine_at[peer.partition(":")[2]] for peer in machine.peers))
            for name, machine in self.machines.items()
            if machine.id
        ]
        entries = sorted(self.entries.values())
        dead = [entry.id for entry in entries if self.machines[entry.machine].is_dead]
        return *units, *entries, *dead, *self.outside.items(), self.interrupted

    def planned(self, command):
        """Return what a command would do, after its dry run."""
        plan = self.last.results.get("aether__plan", {}).get("plan")
        if not plan:
            return command
        steps = [(s["node"], s["action"], s["former"] == s["release"]) for s in plan["steps"]]
        return *steps, *plan["members"]

    def hosts(self):
        return [self._facts(name, entry) for name, entry in self.inventory.items()]

    def task(self, operation, on_host=None, **options):
        entries = self.entries
        chosen = options.get("members", entries)
        endpoints = [self._endpoint(entries[node]) for node in chosen if node in entries]
        self.disks.down = {e.id for e in entries.values() if self.machines[e.machine].is_dead}
        if operation is deploy:  # a machine without a node has no folder for JARs
            self.disks.down |= {e.id for e in entries.values() if not self.machines[e.machine].id}
        for node in entries:
            self.disks.folders.setdefault(node, self.disks.folders["n7"])
        options = {"endpoints": endpoints, **options}
        for node in chosen:
            self.cluster.ports.setdefault(node, (0, 0))
        return super().task(operation, on_host, **options)

    def _begin(self, is_dry):
        super()._begin(is_dry)
        self.last.results["aether_graceful"] = self.is_graceful

    def _step(self, step):
        super()._step(step)
        self._steps_left -= 1
        if not self._steps_left:
            raise Interrupted

    def _peer(self, entry):
        return f"{entry.id}:{self.address(entry.machine)}"

    def _peers(self):
        return set(map(self._peer, self.inventory.values()))

    def _endpoint(self, entry):
        self.address(entry.machine)
        return f"{entry.id}=http://127.0.0.1:{self.ports[entry.machine][1]}"

    def _facts(self, name, entry):
        """As plugin_utils/hosts/facts.py."""
        machine = self.machines[entry.machine]
        facts = {
            "id": entry.id,
            "host": name,
            "endpoint": self._endpoint(entry),
            "peer": self._peer(entry),
            "socket": self.address(entry.machine),
            "management_port": self.ports[entry.machine][1],
            "in_play": True,
            "graceful": self.is_graceful,
            "wanted_release": self.wanted_release,
        }
        if machine.is_dead:
            return {**facts, "seen": {}}
        seen = {"active": self.runs(entry.machine), "enabled": machine.is_enabled, "foreign": []}
        seen["boot_id"] = entry.machine
        if not machine.id:
            return {**facts, "seen": seen}
        written, wanted = _files(machine.id, tuple(machine.peers), entry.id)
        seen.update(written, node_id=machine.id)
        seen.update(release=machine.release, jar_releases={"current": JAR}, has_drains=True)
        seen["running_jar"] = seen["running_jar"].replace(RELEASE, machine.release)
        peers = self._peers()
        admits_others = not set(machine.peers) <= peers and self._admitted != peers
        facts["filter_problem"] = FILTER_OUTDATED if admits_others and self._is_status else ""
        return {**facts, "seen": seen, "wanted": wanted, "installed_id": machine.id}

    def _with_old_host(self, dry, options):
        """As aether_plan/tasks/replace.yml. ``_plan`` stops the old member."""
        self._old_machine = None
        if "old_host" not in options:
            return options
        node = options["replace"]
        old = self._old_machine = self.outside[options.pop("old_host")]
        assert self.machines[old].id == node
        assert len(self.inventory) > 3 or node in self.entries, "[needs_old_id]"
        remaining = [entry for entry in self.inventory.values() if entry.id != node]
        self._begin(dry)
        endpoints = [self._endpoint(entry) for entry in (*remaining, Entry(old, node))]
        self.task(quorum_check, endpoints=endpoints, without=[node])
        return {**options, "confirmed_dead": [node], "to_fence": True}

    def _plan(self, change, options):
        super()._plan(change, options)
        self.check_new_hosts(self.last.plan)
        if options.get("to_fence") and not self.last.is_dry and self.runs(self._old_machine):
            self.touched.append(options["replace"])
            self.stop(self._old_machine)

    def _verify(self):
        """Also restart the members that only that helps. A dry run has nothing to verify."""
        if self.last.is_dry:
            return []
        self._admitted = self._peers()
        members = self.last.plan["members"]
        try:
            self.task(quorum_check, require="complete", members=members, timeout=2)
        except AetherError as error:
            if not error.data["restart"]:
                raise
            for node in error.data["restart"]:
                self.step({"node": node})
        return super()._verify()

    def _full_restart(self, dry, options):
        """As full_restart.yml, but without a state to restore."""
        self._begin(dry)
        plan = self.task(plan_info, change="full_restart", hosts=self.hosts(), **options)["plan"]
        if not dry:
            for node in self.cluster.running():
                self.cluster.stop(node)
            for step in plan["steps"]:
                self.step(step)

    def _service(self, name, state, peers):
        """As _aether_service on the machine that the inventory names."""
        entry = self.entries[name]
        machine = self.machines[entry.machine]
        assert not machine.is_dead, f"A step reaches the dead host of {name}."
        assert machine.id in ("", name), f"A step of {name} finds the unit of {machine.id}."
        is_elsewhere = name in self.cluster.running() and not self.runs(entry.machine)
        assert state == "stopped" or not is_elsewhere, f"{name} would run twice."
        self.touched.append(name)
        machine.is_enabled = state != "stopped"
        if is_elsewhere:
            return {"changed": False, "changed_files": []}
        if state == "stopped":
            return super()._service(name, state, peers)
        machine.id = name
        machine.release = self.wanted_release
        machine.peers = [self._peer(self.entries[peer]) for peer in peers or ()] or machine.peers
        running = {node: self.cluster.ports[node] for node in self.cluster.running()}
        self.cluster.ports.update({e.id: self.ports[e.machine] for e in self.inventory.values()})
        try:
            done = super()._service(name, state, peers)
        finally:
            self.cluster.ports.update(running)
        return {**done, "start": {**done["start"], "release": machine.release}}


class Rc4Machines(Machines, Site):
    """The name of a machine is its address in simrc4's World."""

    def __init__(self, _folder, _patches, size):
        self.set_up(size)
        Site.__init__(self, size)
        self.stopped = set()  # machines on which a play has stopped the node
        self.play()
        self.touched = []

    def close(self):
        pass

    def address(self, machine):
        return machine

    def machine_of(self, member):
        return self.entries[member].machine

    def runs(self, machine):
        return machine in self.world.running

    def stop(self, *machines, dies=False):
        self.shut_down(*machines)
        for machine in machines:
            self.machines[machine].is_dead = dies
        self.world.advance(120)

    def last_plan(self):
        return self.summary

    def run(self, command, dry=False):
        playbook, options = self.options_of(command)
        self.release = "b" * 12 if playbook == "upgrade" else "a" * 12
        if dry:
            self.plan(CHANGES[playbook], check_mode=True, **options)
        else:
            self.play(CHANGES[playbook], **options)

    def plan(self, change="start", **options):
        plan = super().plan(change, **options)
        self.check_new_hosts(plan)
        self.summary = " ".join(plan["summary"])
        self.members_at_end = plan["members"]
        return plan

    def hosts(self):
        return [self.host(node) for node in self.names]

    def task(self, operation, check_mode=False, **options):
        asked = self.members_at_end if operation is quorum_check else self.names
        endpoints = [f"{node}=http://{self.entries[node].machine}:8080" for node in asked]
        return super().task(operation, check_mode, **{"endpoints": endpoints, **options})

    def host(self, node):
        name, entry = next(item for item in self.inventory.items() if item[1].id == node)
        machine = self.machines[entry.machine]
        facts = super().host(entry.machine)
        facts.update(id=node, host=name, endpoint=f"{node}=http://{entry.machine}:8080")
        facts.update(peer=f"{node}:{entry.machine}:8090")
        if machine.is_dead:
            return {**facts, "seen": {}}
        return {**facts, "installed_id": machine.id if facts["seen"]["peers"] else ""}

    def _units(self, members):
        entries = self.entries
        ids = {name: entry.id for name, entry in self.inventory.items()}
        listed = [ids.get(member, member) for member in members]
        machines = [entries[member].machine for member in listed if member in entries]
        return [self.world.unit(name) for name in machines if not self.machines[name].is_dead]

    def _stop(self, unit):
        super()._stop(unit)
        self.stopped.add(unit.host)

    def _run(self, module, arguments, check_mode=False):
        node = arguments["node_id"]
        name = self.entries[node].machine
        machine = self.machines[name]
        assert not machine.is_dead, f"A step reaches the dead host of {node}."
        is_own = machine.id in ("", node) or name in self.stopped
        assert is_own, f"A step of {node} finds the unit of {machine.id}."
        is_elsewhere = node in self.running_ids() and not self.runs(name)
        is_start = arguments.get("state") == "restarted"
        assert not (is_start and is_elsewhere), f"{node} would run twice."
        if is_start:
            machine.id = node
            self.stopped.discard(name)
        return super()._run(module, arguments, check_mode)

    def _probe(self, endpoint, *request, **options):
        machine = re.search(r"//(\w+):", endpoint.url)[1]
        return super()._probe(replace(endpoint, name=machine), *request, **options)


def refusal_of(plays, command, dry):
    """Run the command. Return its error, or None if it succeeds."""
    try:
        plays.run(command, dry)
    except AetherError as error:
        return error
    return None
