# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds out whether connections have to go through the hosts, and through which one.

A connection is direct until one fails that a host can make. From then on, all of the run go through
hosts. Each member is reached through its own host, so a host that dies takes no other member out of
sight. If that host does not answer, another one tries.
"""

from __future__ import annotations

import socket
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple, Protocol
from urllib.parse import quote

from ansible.errors import AnsibleActionFail
from ansible.module_utils.parsing.convert_bool import boolean

from ...module_utils.api.client import missing_httpx
from ...module_utils.api.deadlines import not_counted
from ...module_utils.api.endpoints import EndpointTrouble
from ...module_utils.api.routing import OUT_OF_REACH, connect_directly
from ...module_utils.basics.errors import Data, with_code
from ..ansible_compat.connections import LOCAL, SSH, kind_of, variables_to_connect
from ..inventory.cluster import Inventory
from ..inventory.variables import as_list
from .relay import Lost, Relay

# Seconds.
HEAD_START = 1.0  # of a member's own host
AGAIN_AFTER = 2.0  # a host whose session has ended is tried again
SECOND_TRY = 0.5  # for a direct connection, right after a host has answered
SHORT_PATIENCE = 2.0  # with the hosts, if other members are reached directly
REFUSAL_LASTS = 10.0  # a node may start behind a firewall that refuses, too
LOOK_EVERY = 0.01

THROUGH = "through"
BY_SSH = "The requests go through the hosts, by ssh."
NO_CONNECTION = "The controller gets no connection to %s:%d (%s)."
# Options that name what a task reads.
FILES, LISTS = ("src", "ca_path", "client_cert", "client_key"), ("jars", "blueprint_files")


class Hosts(Protocol):
    """The hosts that can make connections (relay_hosts.py). ``named``: by the user, or empty."""

    named: str

    def own(self, address: str, port: int) -> str:
        """The host that has this address. Empty if it is none of them."""

    def others(self, address: str) -> Sequence[str]:
        """The hosts for which the address means the same."""

    def start(self, host: str) -> Relay:
        """Start a relay on this host."""

    def may_refuse_us(self, host: str) -> bool:
        """Whether its packet filter, or a jump host before it, can explain a refusal."""


class Notes:
    """What the tasks of one run have found out. Each is a process, so each note is a file."""

    def __init__(self, folder: Path):
        self._folder = folder

    def add(self, *words: object) -> bool:
        """Returns whether it is new. An older one is renewed."""
        path = self._path(words)
        with suppress(OSError):  # without notes, each task finds out again
            self._folder.mkdir(exist_ok=True)
            try:
                path.touch(exist_ok=False)
                return True
            except FileExistsError:
                path.touch()
        return False

    def has(self, *words: object, within: float = float("inf")) -> bool:
        try:
            return time.time() - self._path(words).stat().st_mtime < within
        except OSError:
            return False

    def _path(self, words: Sequence[object]) -> Path:
        return self._folder / quote(",".join(map(str, words)), safe=",")


class Tried(NamedTuple):
    """A connection, or why there is none. ``host``: who has tried, empty for the controller."""

    connection: socket.socket | None = None
    error: OSError | None = None
    host: str = ""

    @property
    def is_refused(self) -> bool:
        return isinstance(self.error, ConnectionRefusedError)

    def result(self) -> socket.socket:
        if self.connection:
            return self.connection
        raise OSError("from %s: %s" % (self.host, self.error) if self.host else str(self.error))


class Way:
    """The way of one task (module_utils/api/routing.py). ``say``: prints a line."""

    def __init__(self, hosts: Hosts, notes: Notes, say: Callable[[str], None]):
        self._hosts, self._notes, self._say = hosts, notes, say
        self._is_through = bool(hosts.named) or notes.has(THROUGH)
        self.lacks_hosts = False
        self._relays: dict[str, Relay] = {}
        self._failed: set[str] = set()  # hosts that get no head start any more
        self._starting = threading.Lock()

    @property
    def is_direct(self) -> bool:
        return not self._is_through

    def close(self) -> None:
        for relay in self._relays.values():
            relay.end()

    def go_through_hosts(self) -> None:
        self._is_through = True
        if self._notes.add(THROUGH):
            self._say(BY_SSH)

    def connect(self, address: str, port: int, timeout: float) -> socket.socket:
        if self._is_through:
            tried = self._from_a_host(address, port, timeout)
            if tried is None and not self._hosts.named:  # this port may be open after all
                direct = self._directly(address, port, min(timeout, SECOND_TRY))
                if direct.connection:
                    return direct.connection
            if tried is None:
                raise self._out_of_reach(address, port)
            return tried.result()
        direct = self._directly(address, port, timeout)
        if direct.connection or self._is_believed(address, port, direct):
            return direct.result()
        return self._second_opinion(address, port, timeout, direct).result()

    def _directly(self, address: str, port: int, timeout: float) -> Tried:
        try:
            connection = connect_directly(address, port, timeout)
        except OSError as error:
            return Tried(error=error)
        if not self._notes.has("open", port, address):
            self._notes.add("open", port, address)
            self._notes.add("open", port)
        return Tried(connection)

    def _is_believed(self, address: str, port: int, direct: Tried) -> bool:
        """Whether this run knows that a direct connection fails because of the member."""
        return (
            self._notes.has("open", port, address)
            or self._notes.has("failed", port, address, direct.is_refused)
            or (direct.is_refused and self._notes.has("idle", port, address, within=REFUSAL_LASTS))
        )

    def _second_opinion(self, address: str, port: int, timeout: float, direct: Tried) -> Tried:
        """What counts after the direct connection has failed."""
        tried = self._from_a_host(address, port, timeout)
        if tried and (tried.connection or tried.is_refused and not direct.is_refused):
            # The node, or its host, may have started in between.
            with not_counted():
                direct = self._directly(address, port, min(timeout, SECOND_TRY))
            if tried.connection and direct.connection:
                tried.connection.close()
            elif tried.connection or not (direct.connection or direct.is_refused):
                self._is_through = True
                if self._notes.add(THROUGH):
                    why = NO_CONNECTION % (address, port, direct.error)
                    # A refusal is the usual answer of the packet filter.
                    self._say(BY_SSH if direct.is_refused else f"{why} {BY_SSH}")
                return tried
            return direct
        if self._is_through and tried:
            return tried
        if self._notes.has("open", port):
            if tried and tried.is_refused:
                self._notes.add("idle", port, address)
            else:
                self._notes.add("failed", port, address, direct.is_refused)
        elif tried is None:
            own = self._hosts.own(address, port)
            if not direct.is_refused or own and self._hosts.may_refuse_us(own):
                raise self._out_of_reach(address, port, direct.error)
            self.lacks_hosts = True
        return direct

    def _from_a_host(self, address: str, port: int, timeout: float) -> Tried | None:
        """None if no host can be asked."""
        own = self._hosts.own(address, port)
        first, others = self._in_turn(own, address)
        began = time.monotonic()
        while True:
            with not_counted():
                host = self._ready(first, others, port, began)
                if not host:
                    return None
                relay = self._relays[host]
                if not relay.is_ready:  # it has just ended
                    continue
                try:
                    return Tried(relay.connect(address, port, timeout, host == own), host=host)
                except OSError as error:
                    return Tried(error=error, host=host)
                except Lost:
                    relay.end("its answer cannot be read")

    def _in_turn(self, own: str, address: str) -> tuple[str, list[str]]:
        """The host that is asked first, and the others."""
        if self._hosts.named:
            return self._hosts.named, []
        return own, [host for host in self._hosts.others(address) if host != own]

    def _ready(self, first: str, others: Sequence[str], port: int, since: float) -> str:
        """Wait for a host whose session is open. Empty if all have failed ``since``."""
        while True:
            hosts = [first] if first else []
            relay = self._relay(first, since) if first else None
            is_early = relay is not None and time.monotonic() < relay.began + HEAD_START
            if not (relay and (relay.is_ready or is_early and first not in self._failed)):
                hosts += others
            relays = {host: self._relay(host, since) for host in hosts}
            ready = next((host for host in hosts if relays[host].is_ready), "")
            is_late = time.monotonic() > since + SHORT_PATIENCE
            if ready or is_late and self.is_direct and self._notes.has("open", port):
                return ready
            if len(hosts) >= len(others) + bool(first) and all(r.failure for r in relays.values()):
                return ""
            time.sleep(LOOK_EVERY)

    def _relay(self, host: str, since: float) -> Relay:
        """Its session. A new one, if the last has ended a while before ``since``."""
        with self._starting:
            relay = self._relays.get(host)
            if relay and relay.failure:
                self._failed.add(host)
            if relay is None or relay.failure and relay.ended + AGAIN_AFTER < since:
                relay = self._relays[host] = self._hosts.start(host)
            return relay

    def _out_of_reach(self, address: str, port: int, error: object = None) -> EndpointTrouble:
        host = self._hosts.named or self._hosts.own(address, port)
        text = "the controller does not reach %s:%d" % (address, port)
        text += " (%s)" % error if error else ""
        if host:
            why = self._relays[host].failure or "it does not answer"
            text += ", and cannot go through %s (%s)" % (host, why)
        return EndpointTrouble(OUT_OF_REACH, text)


def via_of(inventory: Inventory) -> str:
    """The host of ``aether_via``, or empty. From another cluster, addresses may lead elsewhere."""
    host = str(inventory.variable("aether_via") or "")
    if host and (
        host not in inventory.hostvars or inventory.cluster_of(host) not in ("", inventory.group)
    ):
        text = "aether_via names %s. Name a host of the inventory that is in no other cluster."
        raise AnsibleActionFail(with_code(text % host, "bad_inventory"))
    return host


def can_only_ask_there(inventory: Inventory, host: str, arguments: Data) -> bool:
    """Whether the module must run there: only ssh carries connections; a proxy is the host's."""
    kind = kind_of(variables_to_connect(None, inventory, host))
    uses_proxy = boolean(arguments.get("use_proxy", False), strict=False)
    return kind not in (*SSH, *LOCAL) or uses_proxy or bool(missing_httpx())


def files_in(arguments: Data) -> list[str]:
    """List the files that the options name. The controller or the host may have them."""
    paths = [arguments.get(option) for option in FILES]
    paths += [path for option in LISTS for path in as_list(arguments.get(option) or [])]
    return [str(path) for path in paths if path]
