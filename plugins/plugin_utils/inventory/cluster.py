# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the cluster in the inventory: its members, their endpoints, and the keys for them.

It reads only variables. With ``--limit``, other hosts have no gathered facts.
"""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import cache, partial
from itertools import product
from typing import Any

from ansible import context

from ...module_utils.api.connection import CONNECTION_SPEC
from ...module_utils.basics.errors import Data, with_code
from ...module_utils.basics.limits import MEMBERS, NAME_LENGTH
from ...module_utils.basics.names import LOOPBACK, is_host, is_node_id
from ...module_utils.cluster.members.ids import LONGEST_SUFFIX
from ..plain import plain
from ..run_state import HostResults
from .cluster_group import GROUP, cluster_group
from .default_key import default_key
from .own_facts import without_own_facts
from .variables import (
    BadInventory,
    HostVariables,
    Variables,
    of_nodes,
    options,
    value_of,
    wrong_variables,
)

Member = Data

REFUSED = "The inventory is refused: %s."
LONGEST_NAME = NAME_LENGTH.most - LONGEST_SUFFIX  # the limit counts for the id of a process
MEMBER_VARIABLES = (
    "aether_address",
    "ansible_host",
    "ansible_ssh_host",
    "aether_cluster_port",
    "aether_instance",
    "aether_management_port",
    "aether_node_id",
    "aether_tls",
)
# Options of _aether_service that are the same for every task on a host.
SERVICE_OPTIONS = ("service", "install_dir", "management_port")
# Options of modules whose variables have other names than theirs.
OTHER_NAMES = {
    "group": "aether_user_group",
    "lines": "aether_bundle_lines",
    "service": "aether_service_name",
    "state_dir": "aether_keeper_dir",
}
# Options that a printed command needs to reach the hosts, by the name under which Ansible has each.
FLAGS = {"ask_pass": "-k", "become_ask_pass": "-K", "ask_vault_pass": "--ask-vault-pass"}
WITH_VALUE = {
    "remote_user": "--user",
    "private_key_file": "--private-key",
    "connection": "--connection",
    "connection_password_file": "--connection-password-file",
    "ssh_common_args": "--ssh-common-args",
    "ssh_extra_args": "--ssh-extra-args",
    "become_method": "--become-method",
    "become_password_file": "--become-password-file",
    "vault_password_files": "--vault-password-file",
    "vault_ids": "--vault-id",
}
DEFAULTS = {"connection": "ssh", "become_method": "sudo"}
MAY_BE_SECRET = re.compile(r"pass|secret|token|://.*@", re.I)  # as in a ProxyCommand


def variable_of(option: str) -> str:
    return OTHER_NAMES.get(option, "aether_" + option)


def cluster_name(variables: Variables) -> str:
    """As saved states and confirmations have it."""
    return str(variables.get("aether_cluster_name") or variables.get("aether_group") or "aether")


def needed(change: bool) -> Collection[str]:
    """The variables that a play needs: all of a node for a change, else those of its address."""
    return [*dict.fromkeys([*MEMBER_VARIABLES, *of_nodes()])] if change else MEMBER_VARIABLES


def refuse_defaults_of_roles(task_vars: Mapping[str, Any]) -> None:
    """Raise AnsibleError if a role would use the service or the folders of the other instance.

    Its defaults do not follow aether_instance. check_inventory.yml sets variables that win.
    """
    if "aether_instance" not in task_vars:
        return
    host = HostVariables(task_vars.get("hostvars") or {}, task_vars.get("inventory_hostname", ""))
    if any(task_vars.get(name) == options()[name]["default"] for name in host.of_instance):
        message = (
            f"No changes were made. {host.host} has aether_instance, and the defaults of a role"
            " hide its settings. Import pragmatica.aether.check_inventory before this play."
        )
        raise BadInventory(with_code(message, "bad_inventory"))


class Inventory:
    """The inventory as one task sees it.

    ``task_vars``: the task's variables; ``template``: renders a value of them. ``here``: the
    variables of the task, the play and the current host, each in its type. ``variables_of(host)``:
    the same on any host, without the defaults of the collection's roles.
    """

    def __init__(self, task_vars: Mapping[str, Any], template: Callable[[Any], Any] = plain):
        task_vars = without_own_facts(task_vars)
        host = str(task_vars.get("inventory_hostname", ""))
        self.here = HostVariables({host: task_vars}, host, template)
        self.hostvars: Any = task_vars.get("hostvars") or {}
        # Ansible would merge all variables of a host each time.
        self.variables_of = cache(partial(HostVariables, self.hostvars))
        self.groups = task_vars.get("groups") or {}
        self.group = cluster_group(self.variable("aether_group"), self.groups, host)
        self.hosts = list(HostResults(task_vars).present_hosts or self.groups.get(self.group, ()))
        if len(self.hosts) > MEMBERS.most:
            mistake = f"the group {self.group} {MEMBERS.exceeded}"
            raise BadInventory(with_code(REFUSED % mistake, "bad_inventory"))
        refuse_defaults_of_roles(task_vars)

    @property
    def nodes(self) -> list[HostVariables]:
        """The variables of each host of the cluster."""
        return [self.variables_of(host) for host in self.hosts]

    def variable(self, name: str) -> Any:
        """A variable of ``here``. None if it is undefined or empty."""
        return self.here.get(name)

    def play_hosts(self) -> list[str]:
        """Every host at the start of the play, after --limit."""
        return list(self.here.get("ansible_play_hosts_all") or ())

    def cluster_of(self, host: str) -> str:
        """The group of the cluster that a host belongs to. Empty if it is in no cluster."""
        group = self._group_of(host)
        return group if host in self.groups.get(group, ()) else ""

    def _group_of(self, host: str) -> str:
        own = self.variables_of(host).get("aether_group")
        if own or self.groups.get(GROUP) or HostResults(self.here).stage:
            return cluster_group(own, self.groups, host)
        return self.group  # only the play names a cluster

    def access(self) -> Data:
        """The connection options that all members share: API, keys, TLS and time limits.

        The first member that has one counts for localhost, which lacks them.
        """
        access = self.options_of(CONNECTION_SPEC, *self.nodes)
        if "api_key" not in access and (key := default_key([self.here, *self.nodes])):
            access["api_key"] = key
        return access

    def options_of(self, names: Iterable[str], *others: HostVariables) -> Data:
        """Those options of a module that the inventory has for the current host, or ``others``."""
        found: Data = {}
        for option, variables in product(names, (self.here, *others)):
            name = variable_of(option)
            if option not in found and name in options() and variables.get(name) is not None:
                found[option] = variables[name]
        return found

    def command(self) -> str:
        """The command for plays of this cluster, without the name of the play."""
        words = ["ansible-playbook"]
        for source in self.variable("ansible_inventory_sources") or ():
            words += ["-i", os.path.relpath(source)]
        words += access_options(context.CLIARGS)
        if self.group != GROUP:
            words += ["-e", "aether_group=" + self.group]
        return shlex.join(words)


def members(hostvars: Any, hosts: Iterable[str]) -> list[Member]:
    """As :func:`members_of`, for a cluster that must have a host."""
    found = members_of([HostVariables(hostvars, host) for host in hosts])
    if not found:
        text = REFUSED % "the group of the cluster, aether_group, has no host"
        raise BadInventory(with_code(text, "bad_inventory"))
    return found


def members_of(hosts: Sequence[HostVariables]) -> list[Member]:
    """One dictionary per host, in the order given. Raises AnsibleError with all mistakes."""
    wrong = wrong_variables(hosts, MEMBER_VARIABLES)
    found = [] if wrong else [member_of(host) for host in hosts]
    wrong += wrong_members(found).values()
    wrong += [
        "%s have the node id %s. Set aether_node_id" % (names, member["id"])
        for names, member in _sharing(found, "id")
    ]
    wrong += [
        "%s have the same address, %s, and the same port. Correct ansible_host or aether_address"
        % (names, member["address"])
        for names, member in _sharing(found, "address", "management_port")
        if not LOOPBACK.fullmatch(member["address"])
    ]
    if wrong:
        raise BadInventory(with_code(REFUSED % "; ".join(wrong), "bad_inventory"))
    return found


def _sharing(found: Sequence[Member], *fields: str) -> list[tuple[str, Member]]:
    """(their names, the first of them) for each set of hosts that are equal in these fields."""
    alike: dict[tuple[Any, ...], list[Member]] = {}
    for member in found:
        alike.setdefault(tuple(member[field] for field in fields), []).append(member)
    return [(" and ".join(m["host"] for m in same), same[0]) for same in alike.values() if same[1:]]


def member_of(variables: HostVariables) -> Member:
    """``endpoint``: ``ID=http://ADDRESS:PORT``, https with ``aether_tls``.

    ``peer``: ``ID:ADDRESS:PORT``. ``socket``: ``ADDRESS:PORT``.
    """
    identity = variables.get("aether_node_id") or variables.host
    address = variables.get("aether_address") or _ansible_address(variables) or variables.host
    port = value_of("aether_cluster_port", variables)
    management_port = value_of("aether_management_port", variables)
    scheme = "https" if value_of("aether_tls", variables) else "http"
    return {
        "id": identity,
        "host": variables.host,
        "address": address,
        "cluster_port": port,
        "management_port": management_port,
        "endpoint": "%s=%s://%s:%d" % (identity, scheme, address, management_port),
        "peer": "%s:%s:%d" % (identity, address, port),
        "socket": "%s:%d" % (address, port),
    }


def _ansible_address(variables: HostVariables) -> str | None:
    """Where both names are set, ansible_host counts: running clusters have it in their peer lists.

    Vagrant writes the older name with a forwarded port, at which no peer reaches the host.
    """
    older = variables.get("ansible_ssh_host")
    has_port = "ansible_ssh_port" in variables or "ansible_port" in variables
    is_forwarded = has_port and older in ("127.0.0.1", "localhost")
    return variables.get("ansible_host") or (None if is_forwarded else older)


def wrong_members(found: Sequence[Member]) -> dict[str, str]:
    """Host -> what is wrong with the form of its id, or with its address."""
    wrong = {}
    are_apart = not all(LOOPBACK.fullmatch(member["address"]) for member in found)
    for member in found:
        address, text = member["address"], ""
        if len(member["id"]) > LONGEST_NAME:
            text = f"aether_node_id of %(host)s has more than {LONGEST_NAME} characters. Shorten it"
        elif not is_node_id(member["id"]):
            text = "aether_node_id of %(host)s is '%(id)s'. Use letters, digits, '.', '_' and '-'"
        elif ":" in address or not is_host(address):
            text = (
                "the address of %(host)s is '%(address)s'. Set aether_address to a host name or an"
                " IPv4 address: Aether cannot read an IPv6 address in a peer list"
            )
        elif are_apart and LOOPBACK.fullmatch(address):
            text = (
                "the address of %(host)s is %(address)s, where no other host reaches it. Set"
                " aether_address"
            )
        if text:
            wrong[member["host"]] = text % member
    return wrong


def access_options(given: Mapping[str, Any]) -> list[str]:
    """Return the running command's words for the connection, become and the vault. No secrets."""
    words = [flag for name, flag in FLAGS.items() if given.get(name)]
    for name, option in WITH_VALUE.items():
        value = given.get(name)
        if not value or value == DEFAULTS.get(name):
            continue
        if name.startswith("ssh_") and MAY_BE_SECRET.search(value):
            continue
        values = [value] if isinstance(value, str) else value
        words += [f"{option}={each}" for each in values]
    return words
