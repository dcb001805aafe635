# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds settings that one role or one host has, and that another one needs, too.

Ansible gives a parameter to its role alone, and a fact to its host alone. Then one role would
install a JAR that the next does not start, or a node would call its peers on another port.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.basics.errors import Data
from ..ansible_compat.running_task import RunningTask
from ..ansible_compat.variables import Rendered, loader_of
from ..run_state import HostResults
from .cluster import MEMBER_VARIABLES, Inventory
from .paths import ROOT
from .play_variables import WISHES
from .variables import of_nodes, of_role, options, value_of

# They write a node's files or plan for them, so they read all of its variables.
NODE_ROLES = ("aether_plan", "aether_roll", "aether_service")
# They read the variables of the other members.
CLUSTER_ROLES = (*NODE_ROLES, "aether_keeper", "aether_preflight")
# Another role cannot miss these: they say how a role works, not what a node is.
OF_ONE_ROLE = (
    "aether_download_dir",
    "aether_java_install",
    "aether_java_package",
    "aether_keep_releases",
    "aether_package_timeout",
)


@cache
def read_by(role: str) -> frozenset[str]:
    """Name the variables that a role needs."""
    names = {*of_role(role), "aether_instance"}
    if role in CLUSTER_ROLES:
        names.update(MEMBER_VARIABLES)
    if role in NODE_ROLES:
        names.update(of_nodes())
    return frozenset(names)


@cache
def node_settings() -> frozenset[str]:
    """Name the variables that describe a node. All roles must agree about them."""
    roles = ("aether_install", "aether_keeper", "aether_service", "aether_tls")
    of_roles = {name for role in roles for name in of_role(role)}
    names = {*of_roles, *MEMBER_VARIABLES} - {*OF_ONE_ROLE, *WISHES}
    return frozenset(name for name in names if name.startswith("aether_"))


@dataclass(frozen=True)
class Call:
    """One use of a role. ``parameters``: what it has besides the variables of the play."""

    role: str
    parameters: Mapping[str, Any]


@dataclass(frozen=True)
class Gap:
    """The role ``missed_by`` lacks the value that ``given_to`` has."""

    name: str
    given_to: str
    missed_by: str

    @property
    def changes_node(self) -> bool:
        has_node_role = self.given_to in NODE_ROLES or self.missed_by in NODE_ROLES
        return (
            has_node_role and self.name in node_settings() and self.missed_by != "aether_preflight"
        )

    def __str__(self) -> str:
        return (
            f"{self.name} is given to {self.given_to}, but {self.missed_by} needs the same value."
            " Set it in the inventory, or in the vars of each play."
        )


class RoleScope:
    """Compares the running role with the others, on the host of the task."""

    def __init__(self, role: str, inventory: Inventory, running: RunningTask):
        self._inventory = inventory
        self._running = running
        self._host = inventory.here.host
        self._of_play = running.merged(self._host, None)
        self._own = self._call(role, running.task)
        self._calls = [self._own]
        for name, task in running.calls_of_roles():
            if (ROOT / "roles" / name).is_dir():  # a template counts once its role has run
                self._calls.append(self._call(name, task))
        self._earlier = HostResults(inventory.here.data).role_parameters

    def _call(self, role: str, task: Any) -> Call:
        return Call(role, self._changes(self._of_play, self._running.merged(self._host, task)))

    def _changes(self, before: Data, after: Data) -> Data:
        """Return the public variables to which ``after`` gives another value."""
        names = options().keys() & self._running.without_defaults(after).keys()
        values = {
            name: self._value(name, after)
            for name in sorted(names)
            if name.startswith("aether_") and after[name] is not before.get(name)
        }
        return {name: value for name, value in values.items() if value != self._value(name, before)}

    def _value(self, name: str, variables: Data) -> Any:
        try:
            return value_of(name, Rendered(variables, loader_of(self._inventory.hostvars)))
        except (AnsibleError, ValueError):  # a later task may set what it names
            return variables[name]

    def gaps(self) -> list[Gap]:
        return list(dict.fromkeys([*self._gaps_in_play(), *self._gaps_of_earlier_roles()]))

    def _gaps_in_play(self) -> Iterator[Gap]:
        """A play may use a role twice. Then one use with the value is enough."""
        for call in self._calls:
            for name, value in call.parameters.items():
                if name in read_by(call.role) and name not in node_settings():
                    continue
                readers = [other for other in self._calls if name in read_by(other.role)]
                agreeing = {other.role for other in readers if other.parameters.get(name) == value}
                for role in sorted({other.role for other in readers} - agreeing):
                    yield Gap(name, call.role, role)

    def _gaps_of_earlier_roles(self) -> Iterator[Gap]:
        """Those behind an include in this play, and the plan of an earlier play."""
        role = self._own.role
        alike = [call.parameters for call in self._calls if call.role == role]
        for earlier in self._earlier:
            if earlier["play"] == self._running.play_id:
                missing = set(earlier["parameters"]).difference(*alike)
            elif earlier["role"] == "aether_plan" and role == "aether_roll":
                missing = set(earlier["settings"]) - set(self._beyond_inventory())
            else:
                continue
            for name in sorted(missing & read_by(role) & node_settings()):
                if earlier["role"] != role:
                    yield Gap(name, earlier["role"], role)

    def _beyond_inventory(self) -> list[str]:
        running = self._running
        return list(self._changes(running.of_host(self._host), running.on_host(self._host)))

    def record(self) -> list[Mapping[str, Any]]:
        """Return what later roles compare with. It has no values, which may be secrets."""
        role = self._own.role
        others = [earlier for earlier in self._earlier if earlier["role"] != role]
        if not self._own.parameters and role != "aether_plan":
            return others
        own = {
            "role": role,
            "play": self._running.play_id,
            "parameters": list(self._own.parameters),
            "settings": self._beyond_inventory(),
        }
        return [*others, own]

    def place(self, ahead: int = 0) -> str:
        """Name the role's entry in the list ``roles``, or a later one. No task runs between two.

        Empty if it has none, or may see the host in another way than its neighbours do.
        """
        task = self._running.task
        position = self._running.role_position
        if position is None or self._own.parameters or task.delegate_to or task.run_once:
            return ""
        return f"{self._running.play_id} {position + ahead} {task.become} {task.become_user}"

    def kept_releases(self) -> int | None:
        """Return the number that aether_install is given. A plan removes old versions, too."""
        for call in self._calls:
            number = call.parameters.get("aether_keep_releases")
            if call.role == "aether_install" and isinstance(number, int):
                return number
        if self._own.role == "aether_install":
            return None
        return HostResults(self._inventory.here.data).kept_releases

    def unread_parameters(self) -> list[str]:
        """Name those that no role of the play reads. Cluster roles read more than their specs."""
        if any(call.role in (*CLUSTER_ROLES, "aether_monitoring") for call in self._calls):
            return []
        read = set[str]().union(*(read_by(call.role) for call in self._calls))
        return sorted((self._own.parameters.keys() & node_settings()) - read)

    def early_facts(self, waiting: Collection[str]) -> list[str]:
        """Name the facts that the role needs of the members in later batches, which lack them."""
        if not waiting or self._own.role not in CLUSTER_ROLES:
            return []
        is_planning = self._own.role in ("aether_plan", "aether_roll")
        needed = node_settings() if is_planning else node_settings() & set(MEMBER_VARIABLES)
        own = needed & self._running.facts_set_on(self._host).keys()
        return sorted(own.difference(*map(self._running.facts_set_on, waiting)))
