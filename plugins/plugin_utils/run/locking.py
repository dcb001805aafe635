# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks hosts for the cluster's lock, and counts those that hold it.

A majority is not enough if any host shows another run: while a cluster grows, two inventories may
differ, and their majorities need not overlap.
"""

from __future__ import annotations

import json
import os
import socket
import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ...module_utils.basics.errors import Data, with_code
from ...module_utils.basics.ssh_errors import is_rejected, ssh_error
from ...module_utils.cluster.quorum import majority
from ...module_utils.host.notes.locking import DEFAULT_PATH
from ..ansible_compat.remote_host import RemoteHost
from ..hosts.identity_gate import identity_refusal
from ..inventory.variables import HostVariables
from ..run_state import HostResults
from .heartbeat import Heartbeat
from .lifetime import dead as is_dead
from .lifetime import name_of


def as_this_run(
    host: RemoteHost, options: Mapping[str, Any], visit: Callable[[Data], Data]
) -> Data:
    """Visit a host with these options of _aether_lock. The lock has a heartbeat while it is held.

    ``visit`` returns the result of _aether_lock, or one that has it as ``lock``.
    """
    lock = {
        **options,
        # Tasks run in child processes of ansible-playbook. The run is named after that parent.
        "run": name_of(os.getppid()),
        "owner": "%s@%s" % (os.environ.get("USER", os.getuid()), socket.gethostname()),
        "instead_of": [*(options.get("instead_of") or [])],
    }
    if host.in_check_mode:
        return _taking_over(lock, visit)
    heartbeat = Heartbeat(host, str(options.get("path") or DEFAULT_PATH))
    if options.get("state") == "freed":
        heartbeat.stop()
        return _taking_over(lock, visit)
    is_first = heartbeat.start(containing=json.dumps(lock["run"]))
    result: Data = {}
    try:
        result = _taking_over(lock, visit)
    finally:
        # Logins that fail again and again could block the account.
        if is_first and not result.get("lock", result).get("held"):
            heartbeat.stop()
    return result


def _taking_over(lock: Data, visit: Callable[[Data], Data]) -> Data:
    """Visit the host, and once more if a dead run of this controller has its lock."""
    while True:
        result = visit(dict(lock))
        answer = result.get("lock", result)
        other = answer.get("holder", {}).get("run", "")
        if answer.get("held") or other in lock["instead_of"] or not is_dead(other):
            return result
        lock["instead_of"].append(other)


def _node_id(hostvars: Any, host: str) -> str:
    return HostVariables(hostvars, host).get("aether_node_id") or host


def lock_verdict(
    hostvars: Mapping[str, Any],
    hosts: Sequence[str],
    play_hosts: Sequence[str],
    first: Mapping[str, Any] | None = None,
    others: Mapping[str, Any] | None = None,
    dead: Sequence[str] = (),
    inspected: bool = False,
) -> Data:
    """See plugins/filter/_lock_verdict.yml."""
    results = {}
    for host in play_hosts:
        known = HostResults.of(hostvars, host)
        of_inspection = known.inspection.get("lock") or known.inspection
        results[host] = of_inspection if inspected else known.lock_answer
    answers = {}
    errors = {}
    for host, result in [("", first or {}), *results.items(), ("", others or {})]:
        for answer in result.get("results", [dict(result, item=host or play_hosts[0])]):
            asked = str(answer.get(answer.get("ansible_loop_var", "item")))
            if "held" in answer:  # else it could not be asked, or the first host has refused
                answers[asked] = answer
            elif answer.get("unreachable") and answer.get("msg"):
                errors[asked] = ssh_error(str(answer["msg"]))
    living = [host for host in hosts if not dead or _node_id(hostvars, host) not in dead]
    # "none" for a host that was unreachable.
    boots = {host: answers.get(host, {}).get("boot", "none") for host in living}
    found = {"inside": False, "hosts": boots, "at": time.time()}
    for answer in answers.values():
        if not answer["held"]:
            text = (
                "Another run changes this cluster: %s Nothing was touched. Wait until it is over."
                " When you know that it is dead, break its lock with -e aether_break_lock=%s"
            )
            text %= answer["msg"], answer["holder"]["run"]
            return {**found, "msg": with_code(text, "locked")}
        found["run"] = answer["holder"]["run"]
    if not inspected:  # else the plan judges the hosts
        nodes = [HostVariables(hostvars, host) for host in hosts]
        visits = {host: answer.get("node", {}) for host, answer in answers.items()}
        if refusal := identity_refusal(nodes, visits):
            return {**found, "msg": refusal}
    counts = len(answers), len(living)
    if len(answers) < majority(len(living)):
        recovery = "run status, which prints the command that recovers the cluster"
        if any("uninstall" in answer["holder"].get("doing", "") for answer in answers.values()):
            silent = [_node_id(hostvars, host) for host in hosts if host not in answers]
            recovery = f"add -e aether_confirm_dead={','.join(silent)}"
        return {**found, "msg": _without_majority(*counts, errors, recovery)}
    return {**found, "inside": True, "msg": "The lock is held on %d of %d hosts." % counts}


def _without_majority(asked: int, hosts: int, errors: Mapping[str, str], recovery: str) -> str:
    """Write the refusal. A host that rejects the login is not lost, so it needs no recovery."""
    sentences = [
        f"Only {asked} of the {hosts} hosts of aether_nodes could be asked for the lock, no"
        " majority. Nothing was touched."
    ]
    rejecting = [host for host, error in errors.items() if is_rejected(error)]
    for host in (rejecting or list(errors))[:1]:
        sentences.append(f"For {host}, ssh says: {errors[host]}.")
    if rejecting:
        sentences.append(
            f"Repair the login to {', '.join(rejecting)}: check the user (-u), the key"
            " (--private-key) and the known host keys."
        )
    else:
        sentences.append(f"Bring the others back. If they are gone for good, {recovery}.")
    return with_code(" ".join(sentences), "lock_majority")
