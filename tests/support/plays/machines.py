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
from dataclasses import dataclass, replace
from typing import NamedTuple

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.identity import (
    explain,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    identities,
)

from support.plays.rc4_plays import Site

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


class Interrupted(BaseException):
    """As Ctrl-C, which lets no task clean up."""


class Entry(NamedTuple):
    """A host of the inventory."""

    machine: str
    id: str


@dataclass
class Machine:
    """``id``: of its unit. Empty without one."""

    id: str = ""
    is_dead: bool = False


class Machines(Site):
    """``inventory``: the group aether_nodes, by host name.

    The name of a machine is its address in simrc4's World.
    """

    def __init__(self, size):
        names = [f"n{number}" for number in range(1, size + 1)]
        self.inventory = {name: Entry(name, name) for name in names}
        self.members = names  # at first
        self.machines = defaultdict(Machine, {name: Machine(name) for name in names})
        self.interrupted = None  # a command, and how many steps it has made
        self.stopped = set()  # machines on which a play has stopped the node
        self._steps_left = math.inf
        super().__init__(size)
        self.play()
        self.touched = []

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
        everyone = [identities.identity_of(host) for host in hosts]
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

    def interrupt(self, command, steps):
        """End the command after so many steps. After the last one, it has not verified anything."""
        self._steps_left = steps
        with pytest.raises(Interrupted):
            self.run(command)
        self._steps_left = math.inf
        self.interrupted = command, steps

    def step(self, step, **options):
        result = super().step(step, **options)
        self._steps_left -= 1
        if not self._steps_left:
            raise Interrupted
        return result

    def plan(self, change="start", **options):
        plan = super().plan(change, **options)
        self.check_new_hosts(plan)
        self.summary = " ".join(plan["summary"])
        self.members_at_end = plan["members"]
        return plan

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
