# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the exceptions of the side of a switchover that has failed, after the last task."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils.host.system.threads import ask_at_once
from ..ansible_compat.remote_host import action_for, other_host
from ..ansible_compat.variables import rendered_in_task
from ..inventory.cluster import SERVICE_OPTIONS, Inventory

PATIENCE = 20.0  # seconds for all hosts together
MOST = 3  # exceptions that are shown, of each host and in all
EXCEPTION = re.compile(r"\b(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error)(?:: .*|$)")
FRAME = re.compile(r"\s*at (\S+\([^)]*\))")
# A healthy node logs these when a peer is not up yet, when a client hangs up, or when one
# asks its HTTPS port without TLS, as the collection's test for a live node does.
HARMLESS = (
    "SocketException: Connection reset",
    "ClosedChannelException",
    "ConnectTimeoutException",
    "NotSslRecordException",
)
LONGEST = 300  # characters of an exception's text


def read_exceptions(
    inventory: Inventory, hosts: Sequence[str], task: Any, play_context: Any
) -> dict[str, list[str]]:
    """Return those since each node's last start. A host that cannot be asked has none.

    ``task``, ``play_context``: of the run, to connect as that task did.
    """
    action = action_for(task, play_context)
    variables = {host: rendered_in_task(inventory.hostvars, host, task) for host in hosts}
    options = {h: inventory.options_of(SERVICE_OPTIONS, inventory.variables_of(h)) for h in hosts}

    def ask(host: str) -> list[str]:
        try:
            visit = other_host(action, variables[host])
            result = visit.run("pragmatica.aether._aether_service", {**options[host], "timeout": 0})
        except (AnsibleError, OSError):
            return []
        return root_causes(result.get("start", {}).get("lines", ()))

    answers = ask_at_once(ask, list(hosts), PATIENCE)
    return {host: causes or [] for host, causes in zip(hosts, answers)}


def exception_lines(exceptions: Mapping[str, Sequence[str]]) -> Iterator[str]:
    """Name the newest exceptions, each once with its hosts."""
    hosts = defaultdict(list)
    for host, causes in exceptions.items():
        for cause in reversed(causes[-MOST:]):
            hosts[cause].append(host)
    for cause in list(hosts)[:MOST]:
        yield f"In the journal of {', '.join(hosts[cause])}: {cause}"


def root_causes(lines: Iterable[str]) -> list[str]:
    """Return the innermost cause of each exception, with its first frame. Newest last."""
    causes: list[str] = []
    lacks_frame = False
    for line in map(str.rstrip, lines):
        frame = FRAME.match(line)
        exception = None if frame or "Suppressed: " in line else EXCEPTION.search(line)
        if frame and lacks_frame:
            causes[-1] += f" (at {frame[1]})"
        if exception:
            if causes and line.startswith("Caused by: "):
                causes.pop()
            causes.append(exception[0][:LONGEST])
        lacks_frame = bool(exception)
    serious = [cause for cause in causes if not any(sign in cause for sign in HARMLESS)]
    return list(dict.fromkeys(reversed(serious)))[::-1]
