# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Proves that members and playbooks accept each other, in whatever order the nodes restart."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from typing import Any

from ...module_utils.api.tls import tls_context
from ...module_utils.basics.errors import AetherError, Data
from ...module_utils.host.disk import Answers
from ..hosts.disks import HostDisks
from ..inventory.cluster import Inventory, member_of
from ..inventory.variables import HostVariables, typed
from ..run_state import HostResults
from .formats import BadCredential
from .handshake import prove_client, prove_node
from .node_tls import Identity, has_expired_for, has_tls_files, identity_of
from .trust import Party

CLIENT_FILES = ("ca_path", "client_cert", "client_key")
EXPIRED_AUTHORITY = (
    "The node runs with an authority that has expired, so it lets no playbook in. Write the new"
    " files with a play that has only the role aether_tls. Then restart the service on one host at"
    " a time, and wait until that node's /health shows a quorum and counts all members."
)


class Proof:
    """``access``: the connection options of the playbooks.

    ``inspections``: by host, those that are up to date. ``ask``: of HostDisks, for the other hosts.
    """

    def __init__(
        self,
        inventory: Inventory,
        access: Mapping[str, Any],
        inspections: Mapping[str, Mapping[str, Any]],
        ask: Callable[[list[str], str], Answers],
    ):
        self._inventory = inventory
        self._inspections = inspections
        self._ask = ask
        self._validates = typed("aether_validate_certs", access.get("validate_certs")) is not False
        self.client_files = {
            option: os.path.expandvars(os.path.expanduser(access[option]))
            for option in CLIENT_FILES
            if access.get(option)
        }
        self._proven: dict[str, Identity] = {}

    def problem(self, variables: HostVariables, rolls: bool = True, connects: bool = True) -> str:
        """Say why the host's node must not start with its certificate files. Else empty.

        ``rolls``: the other members run meanwhile. ``connects``: the playbooks have to reach it.
        """
        if not has_tls_files(variables):
            return ""
        member = member_of(variables)
        try:
            node = identity_of(variables, member["address"])
            prove_node(node, member["address"] if self._checks_address(member) else None)
            if rolls:
                self._prove_beside_running(member["id"], node)
            if connects and self._has_client_here():
                files: dict[str, Any] = self.client_files
                client = tls_context(validate_certs=self._validates, **files)
                prove_client(node, member["address"], client)
            self._prove_beside_proven(member["id"], node)
        except BadCredential as error:
            return str(error)
        except AetherError as error:
            return error.message
        return ""

    def lockout(self, variables: HostVariables) -> str:
        """Say what to do if no client certificate can reach the host's running node. Else empty."""
        if not has_tls_files(variables):
            return ""
        running = self._running.get(member_of(variables)["id"])
        return EXPIRED_AUTHORITY if running and running.accepts_nobody() else ""

    def _checks_address(self, member: Mapping[str, Any]) -> bool:
        """The renewal of an expired certificate needs validate_certs=false, but only this once."""
        if self._validates:
            return True
        running = self._running.get(member["id"])
        return running is not None and has_expired_for(running, member["address"])

    def _has_client_here(self) -> bool:
        """With aether_via, that host may have the files."""
        is_here = all(map(os.path.exists, self.client_files.values()))
        return is_here or not self._inventory.variable("aether_via")

    def _prove_beside_running(self, name: str, node: Identity) -> None:
        others = {
            other: party
            for other, party in self._running.items()
            if other != name and not party.accepts_nobody()  # no order of steps helps those
        }
        if not all(party.trusts(node) for party in others.values()):
            raise BadCredential(
                "Running members do not trust the authority of the new certificate. Do step 1"
                " first: keep the old certificates, put both authorities into aether_tls_ca and"
                " aether_ca_path, and run rolling_restart."
            )
        if not all(map(node.trusts, others.values())):
            raise BadCredential(
                "Running members have certificates of an authority that aether_tls_ca lacks. Do"
                " step 2 first: keep both authorities, change the certificates of all nodes and of"
                " the playbooks, and run rolling_restart."
            )
        before = self._running.get(name)
        if self._reported.errors and before and not node.can_succeed(before):
            raise BadCredential(
                f"The authority changes, and the certificates of {', '.join(self._reported.errors)}"
                " cannot be read. Make these hosts reachable first."
            )

    def _prove_beside_proven(self, name: str, node: Identity) -> None:
        for other, party in self._proven.items():
            if not (party.trusts(node) and node.trusts(party)):
                raise BadCredential(
                    f"The node and {other} would refuse each other. Put the authorities of all"
                    " members into aether_tls_ca of each."
                )
        self._proven[name] = node

    @cached_property
    def _reported(self) -> Answers:
        """By id, what the members run with. Also those outside of --limit count."""
        ids = {node.host: member_of(node)["id"] for node in self._inventory.nodes}
        unseen = [ids[host] for host in ids if host not in self._inspections]
        answers = self._ask(unseen, "credentials")
        for host in ids.keys() & self._inspections.keys():
            answers.values[ids[host]] = self._inspections[host].get("credentials", {})
        return answers

    @cached_property
    def _running(self) -> dict[str, Party]:
        parties = {name: Party.running(told) for name, told in self._reported.values.items()}
        return {name: party for name, party in parties.items() if party}


def certificate_problems(
    action: Any, inventory: Inventory, arguments: Mapping[str, Any], hosts: Sequence[Data]
) -> dict[str, str]:
    """By host, the ``problem`` for a task with these ``arguments``.

    ``hosts``: as hosts/facts.py describes them. Those with wrong variables are left out.
    """
    results = {node.host: HostResults(node).inspection for node in inventory.nodes}
    inspections = {host: seen for host, seen in results.items() if "credentials" in seen}
    access = {**inventory.access(), **arguments}
    proof = Proof(inventory, access, inspections, HostDisks(action, inventory).ask)
    rolls = arguments.get("change") != "full_restart"
    names = [host["host"] for host in hosts if not (host.get("retired") or host["errors"])]
    problems = {name: proof.problem(inventory.variables_of(name), rolls) for name in names}
    if rolls:  # before a full restart, nodes without TLS may have old files that they do not use
        for name in names:
            problems[name] = problems[name] or proof.lockout(inventory.variables_of(name))
    return {name: problem for name, problem in problems.items() if problem}
