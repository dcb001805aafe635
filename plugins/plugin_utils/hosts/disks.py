# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the requests of host/disk.py to the members' hosts, with the files that they need."""

from __future__ import annotations

import base64
import posixpath
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import nullcontext
from contextvars import copy_context
from dataclasses import asdict
from functools import cached_property, partial
from pathlib import Path
from secrets import token_hex
from typing import Any

from ansible import context
from ansible.errors import AnsibleConnectionFailure, AnsibleError

from ...module_utils.host.disk import Answers, Disk
from ...module_utils.host.system.threads import ask_at_once
from ..ansible_compat.connections import LOCAL, kind_of, variables_to_connect
from ..ansible_compat.remote_host import RemoteHost, other_host
from ..inventory.cluster import Inventory, members_of
from ..inventory.command_line import one_machine
from ..inventory.variables import Variables, value_of
from ..plain import plain
from ..report.failure_reasons import reason

SLOWEST = 2**17  # bytes in a second, for each host
PATIENCE = 60.0  # seconds for a request without files
PART = 4 * 2**20  # bytes; Ansible takes more than linear time for the output of a module
LARGE = 10 * 2**20  # bytes that are worth another connection
WITH_SECRETS = ("configuration", "read_part")
NO_NODE = Disk(path="", user="", saved="")  # for requests that name their files
OWN_FOLDER = "-Dmaven.repo.local="


def jar_folder_of(variables: Variables) -> str:
    """Where the node of a host looks for JARs. An option of the user wins, as it stands last."""
    given = [o for o in value_of("aether_java_options", variables) if o.startswith(OWN_FOLDER)]
    if given:
        return str(given[-1].removeprefix(OWN_FOLDER).rstrip("/"))
    return str(value_of("aether_data_dir", variables)) + "/repository"


class HostDisks:
    """``folders``: id of each node of the inventory -> its disk.

    ``is_whole_cluster``: whether the task takes the inventory for the list of all members.
    """

    def __init__(self, action: Any, inventory: Inventory, is_whole_cluster: bool = True):
        self.is_whole_cluster = is_whole_cluster
        self._action, self._inventory = action, inventory
        self._connected: dict[str, RemoteHost] = {}
        self._silent: dict[str, str] = {}  # why a host is not asked again

    @property
    def cluster(self) -> str:
        return str(self._inventory.group)

    @cached_property
    def _hosts(self) -> dict[str, str]:
        return {member["id"]: member["host"] for member in members_of(self._inventory.nodes)}

    @cached_property
    def folders(self) -> dict[str, Disk]:
        return {
            node: Disk(
                path=jar_folder_of(variables),
                user=value_of("aether_user", variables),
                saved=value_of("aether_keeper_dir", variables),
                data=value_of("aether_data_dir", variables),
                config=value_of("aether_config_dir", variables),
                service=value_of("aether_service_name", variables),
            )
            for node, variables in zip(self._hosts, self._inventory.nodes)
        }

    def ask(
        self, nodes: Iterable[str], request: str, patience: float = PATIENCE, **arguments: Any
    ) -> Answers:
        """Ask the hosts of these nodes at the same time, as root. ``patience``: in seconds."""
        return self._visit(nodes, partial(ask, request=request, **arguments), patience)

    def send(
        self, nodes: Iterable[str], request: str, files: Mapping[str, Path], **arguments: Any
    ) -> Answers:
        """A request that reads ``files`` of the controller."""
        size = sum(file.stat().st_size for file in files.values())

        def work(host: RemoteHost, disk: Disk) -> Any:
            with host.temporary_folder() as folder:
                there = _paths_in(folder, files)
                for name, file in files.items():
                    host.put(file, there[name])
                return ask(host, disk, request, files=there, **arguments)

        return self._visit(nodes, work, PATIENCE + len(files), size)

    def fetch(
        self,
        node: str,
        request: str,
        files: Mapping[str, Path],
        size: int,
        arrived: Callable[[str], object] = str,
        **arguments: Any,
    ) -> Answers:
        """A request that writes ``files`` on the controller, of ``size`` bytes together."""
        work = partial(_fetch, request=request, files=files, arrived=arrived, **arguments)
        return self._visit([node], work, PATIENCE + len(files), size)

    def _visit(
        self,
        nodes: Iterable[str],
        work: Callable[[RemoteHost, Disk], Any],
        seconds: float,
        size: int = 0,
    ) -> Answers:
        disks = {node: self.folders[node] for node in nodes}
        for node in disks.keys() - self._connected.keys() - self._silent.keys():
            self._connect(node)  # not in a thread, because it reads variables
        of_task = copy_context()

        def attempt(node: str) -> tuple[Any, Exception | None]:
            try:
                if size >= LARGE:
                    self._connected[node].stop_compressing()
                return of_task.copy().run(work, self._connected[node], disks[node]), None
            except Exception as error:  # for the thread that waits
                return None, error

        asked, found = [node for node in disks if node not in self._silent], Answers({}, {})
        for node, outcome in zip(asked, ask_at_once(attempt, asked, seconds + size / SLOWEST)):
            value, error = outcome or (None, None)
            why = " ".join(str(error).split())
            if outcome is None:
                self._silent[node] = "the host does not answer"
            elif error is None:
                found.values[node] = value
            elif isinstance(error, AnsibleConnectionFailure):
                self._silent[node] = "the host cannot be reached (%s)" % why
            elif isinstance(error, (AnsibleError, OSError)):
                found.errors[node] = why
            else:
                raise error
        found.errors.update({node: self._silent[node] for node in disks if node in self._silent})
        return found

    def _connect(self, node: str) -> None:
        variables = variables_to_connect(self._action, self._inventory, self._hosts[node])
        why = one_machine(self._inventory.nodes, context.CLIARGS.get("connection"))
        if why and kind_of(variables) in LOCAL:
            self._silent[node] = why
        else:
            self._connected[node] = other_host(self._action, variables)


def ask(host: RemoteHost, disk: Disk, request: str, **arguments: Any) -> Any:
    """The answer of one host. Raises AnsibleError and OSError."""
    options = {"disk": asdict(disk), "request": request, "arguments": arguments}
    with host.without_log() if request in WITH_SECRETS else nullcontext():
        result = host.run("pragmatica.aether._aether_disk", options)
    if result.get("failed"):
        raise OSError(" ".join(reason(result)))
    return plain(result["answer"])


def _fetch(
    host: RemoteHost,
    disk: Disk,
    request: str,
    files: Mapping[str, Path],
    arrived: Callable[[str], object] = str,
    **arguments: Any,
) -> None:
    left = list(files)
    while left:
        with host.temporary_folder() as folder:
            there = _paths_in(folder, left)
            left = ask(host, disk, request, files=there, may_link=True, **arguments) or []
            transfer = host.fetch if host.can_fetch else partial(_fetch_in_parts, host)
            for name in sorted(there.keys() - left):
                transfer(there[name], files[name])
                arrived(name)


def _fetch_in_parts(host: RemoteHost, path: str, target: Path) -> None:
    """As results of a module, which Ansible's ``fetch`` falls back to as well."""
    with target.open("wb") as file:
        while True:
            part = ask(host, NO_NODE, "read_part", path=path, start=file.tell(), size=PART)
            if file.write(base64.b64decode(part)) < PART:
                return


def _paths_in(folder: str, names: Iterable[str]) -> dict[str, str]:
    return {name: posixpath.join(folder, token_hex(8)) for name in names}


def fetch_file(host: RemoteHost, path: str, target: Path) -> None:
    """Get a file that the user of the task can read there. Raises OSError."""
    try:
        _fetch(host, NO_NODE, "export_files", {path: target})
    except AnsibleError as error:
        raise OSError(" ".join(str(error).split())) from error
    except OSError:  # a become_user other than root cannot write to the temporary folder
        _fetch_in_parts(host, path, target)


def disks_behind(action: Any, inventory: Inventory, endpoints: Sequence[str]) -> HostDisks | None:
    """For a task with the option ``endpoints``.

    None unless they are members in the inventory, and the controller reaches one of their hosts.
    """

    def socket_of(endpoint: str) -> str:
        return str(endpoint).partition("://")[2].strip().rstrip("/")

    try:
        known = {socket_of(member["endpoint"]) for member in members_of(inventory.nodes)}
    except AnsibleError:
        return None
    if not endpoints or not known.issuperset(map(socket_of, endpoints)):
        return None
    disks = HostDisks(action, inventory, is_whole_cluster=False)
    return disks if disks.ask(disks.folders, "inspect_jars", artifacts=[]).values else None
