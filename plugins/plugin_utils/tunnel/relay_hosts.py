# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of the inventory through which connections can go, and how a session there starts."""

from __future__ import annotations

import contextvars
import re
import subprocess
import threading
from collections.abc import Callable, Sequence
from functools import cached_property, partial
from pathlib import Path
from typing import Any, TypeVar
from urllib.parse import quote, urlsplit

from ansible import constants as C
from ansible.errors import AnsibleError

from ...module_utils.api.routing import connect_directly
from ...module_utils.basics.names import LOOPBACK
from ..ansible_compat.connections import (
    LOCAL,
    SSH,
    connect,
    kind_of,
    ssh_command,
    variables_to_connect,
)
from ..inventory.cluster import Inventory, Member, member_of, members_of
from ..inventory.variables import value_of
from .relay import Relay, script_for
from .routing import SECOND_TRY, THROUGH, Notes, Way

T = TypeVar("T")
SIGNING_IN = 5.0  # seconds, beside the time that ssh has to connect
JUMPS = re.compile(rb"^proxy(jump|command) ", re.M)


def way_of(action: Any, inventory: Inventory, named: str, say: Callable[[str], None]) -> Way:
    """``named``: the host of ``aether_via``, or empty."""
    return Way(RelayHosts(action, inventory, named), _notes_of(inventory), say)


def note_if_closed(inventory: Inventory, host: str) -> None:
    """Send the run through the hosts if a new packet filter has shut the controller out.

    The run has reached that member directly, and would take it for down.
    """
    member = member_of(inventory.variables_of(host))
    try:
        connect_directly(member["address"], member["management_port"], SECOND_TRY).close()
    except OSError:
        _notes_of(inventory).add(THROUGH)


def _notes_of(inventory: Inventory) -> Notes:
    return Notes(Path(C.DEFAULT_LOCAL_TMP, "way-" + quote(inventory.group, safe="")))


def are_of_members(inventory: Inventory, endpoints: Sequence[str]) -> bool:
    """For the option ``endpoints``. Other addresses may mean something else on the hosts."""
    try:
        known = {member["address"].lower() for member in members_of(inventory.nodes)}
        return any(urlsplit(e.rpartition("=")[2].strip()).hostname in known for e in endpoints)
    except (AnsibleError, ValueError):
        return False


class RelayHosts:
    """See ``Hosts`` in tunnel/routing.py. It reads no variable while all connections are direct."""

    def __init__(self, action: Any, inventory: Inventory, named: str):
        self._action, self._inventory, self.named = action, inventory, named
        self._context, self._reading = contextvars.copy_context(), threading.Lock()

    def own(self, address: str, port: int) -> str:
        there = [m for m in self._read(lambda: self._members) if m["address"].lower() == address]
        found = [member for member in there if member["management_port"] == port] or there
        return str(found[0]["host"]) if found else ""

    def others(self, address: str) -> list[str]:
        if LOOPBACK.fullmatch(address):
            return []
        hosts = (member["host"] for member in self._read(lambda: self._members))
        return [host for host in hosts if host in self._inventory.hosts]

    def start(self, host: str) -> Relay:
        try:
            connection, script = self._read(partial(self._session, host))
        except AnsibleError as error:
            return Relay(partial(_raise, error), SIGNING_IN)
        if connection.transport in LOCAL:
            return Relay(lambda: ["/bin/sh", "-c", script], SIGNING_IN)
        patience = float(connection.get_option("timeout")) + SIGNING_IN
        return Relay(partial(ssh_command, connection, script), patience)

    def may_refuse_us(self, host: str) -> bool:
        return self._read(partial(self._has_filter, host)) or self._is_behind_another(host)

    def _has_filter(self, host: str) -> bool:
        variables = self._inventory.variables_of(host)
        if variables.wrong("aether_firewall") or LOOPBACK.fullmatch(
            member_of(variables)["address"]
        ):
            return False
        return bool(value_of("aether_firewall", variables))

    def _is_behind_another(self, host: str) -> bool:
        try:
            words = ssh_command(self._read(partial(self._session, host))[0])
            done = subprocess.run(words, capture_output=True, check=False, timeout=SIGNING_IN)
        except (AnsibleError, OSError, subprocess.SubprocessError):
            return False
        return bool(JUMPS.search(done.stdout))

    def _read(self, reader: Callable[[], T]) -> T:
        """Ansible renders variables in one thread at a time, and in the context of the task."""
        with self._reading:
            return self._context.run(reader)

    @cached_property
    def _members(self) -> list[Member]:
        """Those whose hosts are reached by ssh."""
        inventory = self._inventory
        try:
            found = members_of(inventory.nodes)
            kinds = [kind_of(variables_to_connect(None, inventory, m["host"])) for m in found]
        except AnsibleError:  # a task with the option endpoints needs no inventory
            return []
        return [member for member, kind in zip(found, kinds) if kind in SSH]

    def _session(self, host: str) -> tuple[Any, str]:
        """The connection to the host, and the script that starts the relay there."""
        variables = variables_to_connect(self._action, self._inventory, host)
        given = self._inventory.variables_of(host).get("ansible_python_interpreter")
        python = str(given or C.config.get_config_value("INTERPRETER_PYTHON"))
        pythons = C.config.get_config_value("INTERPRETER_PYTHON_FALLBACK")
        script = script_for(pythons if python.startswith("auto") else [python])
        return connect(self._action, variables), script


def _raise(error: Exception) -> list[str]:
    raise error
