# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs scripts as root on the members' hosts, for JARs, notes and saved states there."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

from ansible import context
from ansible.errors import AnsibleError

from ..module_utils.host.booting import ask_at_once
from ..module_utils.host.jar_folder import JarFolder
from .command import one_machine
from .inventory import Inventory, members_of
from .other_hosts import LOCAL, connect_as_root, kind_of, run_script, variables_to_connect
from .variables import Variables, value_of

SLOWEST = 2**20  # bytes in a second
PATIENCE = 30.0  # seconds for a script without data
UNREACHABLE = 255
# With su, root keeps the PATH of the user, which lacks runuser.
WITH_SBIN = "PATH=$PATH:/usr/sbin:/sbin; "
# Some connections leave this line in the output, such as a local one of ansible-core 2.18.
BECOME = re.compile(rb"\A\s*BECOME-SUCCESS-\w+\r?\n")
OWN_FOLDER = "-Dmaven.repo.local="


def jar_folder_of(variables: Variables) -> str:
    """Where the node of a host looks for JARs. An option of the user wins, as it stands last."""
    given = [o for o in value_of("aether_java_options", variables) if o.startswith(OWN_FOLDER)]
    if given:
        return str(given[-1].removeprefix(OWN_FOLDER).rstrip("/"))
    return str(value_of("aether_data_dir", variables)) + "/repository"


class HostDisks:
    """``folders``: id of each node of the inventory -> the folder of its JARs.

    ``service``: the systemd unit of the nodes. ``application_ports``, ``data_folders``: by the id
    of each node.
    """

    def __init__(self, action: Any, inventory: Inventory, is_whole_cluster: bool = True):
        self.is_whole_cluster = is_whole_cluster
        self._action, self._inventory = action, inventory
        self._connections: dict[str, Any] = {}
        self._silent: dict[str, tuple[int, bytes]] = {}  # hosts that are not asked again

    @cached_property
    def _hosts(self) -> dict[str, str]:
        return {member["id"]: member["host"] for member in members_of(self._inventory.nodes)}

    @cached_property
    def service(self) -> str:
        return str(value_of("aether_service_name", self._inventory.nodes[0]))

    @cached_property
    def application_ports(self) -> dict[str, int]:
        ports = (value_of("aether_app_http_port", variables) for variables in self._inventory.nodes)
        return dict(zip(self._hosts, ports))

    @cached_property
    def data_folders(self) -> dict[str, str]:
        folders = (value_of("aether_data_dir", variables) for variables in self._inventory.nodes)
        return dict(zip(self._hosts, folders))

    @cached_property
    def folders(self) -> dict[str, JarFolder]:
        return {
            node: JarFolder(
                jar_folder_of(variables),
                value_of("aether_user", variables),
                value_of("aether_keeper_dir", variables),
            )
            for node, variables in zip(self._hosts, self._inventory.nodes)
        }

    def run(
        self, scripts: Mapping[str, str], data: bytes = b"", patience: float = PATIENCE
    ) -> dict[str, tuple[int, bytes]]:
        """Run a script on the host of each node, at the same time. ``data``: what all of them read.

        ``patience``: seconds for all that is not ``data``. Returns (exit code, output) of each
        node. An error has its reason as the output.
        """
        for node in set(scripts) - set(self._connections):  # here, because it reads variables
            self._connections[node] = self._connect(self._hosts[node])

        def run(node: str) -> tuple[int, bytes]:
            if node in self._silent:
                return self._silent[node]
            try:
                code, output, errors = run_script(
                    self._connections[node], WITH_SBIN + scripts[node], in_data=data or b"\n"
                )
            except (AnsibleError, OSError) as error:
                text = "the host cannot be reached (%s)" % " ".join(str(error).split())
                return UNREACHABLE, text.encode()
            output = BECOME.sub(b"", output)
            return code, output if code == 0 else errors.strip()[-300:] or output[-300:]

        seconds = patience + len(data) * len(scripts) / SLOWEST
        late = UNREACHABLE, b"the host does not answer"
        answers = ask_at_once(run, list(scripts), seconds)
        done = {node: answer or late for node, answer in zip(scripts, answers)}
        self._silent.update({n: answer for n, answer in done.items() if answer[0] == UNREACHABLE})
        return done

    def _connect(self, host: str) -> Any:
        variables = variables_to_connect(self._action, self._inventory, host)
        why = one_machine(self._inventory.nodes, context.CLIARGS.get("connection"))
        if why and kind_of(variables) in LOCAL:
            node = next(node for node, known in self._hosts.items() if known == host)
            self._silent[node] = UNREACHABLE, why.encode()
            return None
        return connect_as_root(self._action, host, variables)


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
    answers = disks.run(dict.fromkeys(disks.folders, "true"))
    return disks if any(code == 0 for code, _output in answers.values()) else None
