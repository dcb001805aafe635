# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Proves the credentials of a node's next start, or writes them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.basics.errors import Data, with_code
from ..module_utils.basics.findings import Finding
from ..module_utils.cluster.members.refusals import ROTATION
from ..module_utils.host.config.config_rules import secret_findings
from ..module_utils.host.config.description import digest
from ..module_utils.host.inspection import OPTIONS
from ..plugin_utils.ansible_compat.connections import use_pipelining
from ..plugin_utils.hosts.identity_gate import failure_of_visit
from ..plugin_utils.inventory.cluster import Inventory
from ..plugin_utils.inventory.key_rotation import key_of_playbooks, lockout
from ..plugin_utils.inventory.variables import refusing, value_of
from ..plugin_utils.render.node_files import NodeFiles, key_files
from ..plugin_utils.run_state import HostResults

Seen = Mapping[str, Any]  # of _aether_host_info


class ActionModule(ActionBase):
    @refusing
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        super().run(tmp, task_vars)
        use_pipelining(self)
        inventory = Inventory(task_vars, self._templar.template)
        if self._task.args.get("state") == "written":
            return self._write(inventory, task_vars)
        return self._prove(inventory, task_vars)

    def _prove(self, inventory: Inventory, task_vars: Any) -> Data:
        variables = inventory.here
        results = HostResults(task_vars)
        if results.is_just_inspected:
            seen = dict(results.inspection)
        else:
            seen = self._on_host("_aether_host_info", inventory.options_of(OPTIONS), task_vars)
        if seen.get("failed"):
            return seen
        if failure := failure_of_visit(inventory, seen):
            return {**failure, "refused": True}
        if refusal := next(refusals(inventory, seen), None):
            message = f"No credentials were written on {variables.host}. {refusal.sentence}"
            return {"failed": True, "refused": True, "msg": with_code(message, refusal.code)}
        group = variables["aether_user_group"] if seen["group_exists"] else seen["default_group"]
        return {
            "changed": False,
            "runs": seen["active"],
            # Until aether_install has run. The start of the node corrects it.
            "group": group if seen["user_exists"] else "root",
        }

    def _write(self, inventory: Inventory, task_vars: Any) -> Data:
        variables = inventory.here
        options = {
            "service": value_of("aether_service_name", variables),
            "files": key_files(variables, self._task.args["group"]),
            "for_next_start": True,
            "report": False,
        }
        return self._on_host("_aether_service", options, task_vars)

    def _on_host(self, module: str, options: Data, task_vars: Any) -> Data:
        result = self._execute_module(f"pragmatica.aether.{module}", options, task_vars=task_vars)
        result.pop("invocation", None)  # Java options may have passwords
        return dict(result)


def refusals(inventory: Inventory, seen: Seen) -> Iterator[Finding]:
    """Yield why they must not be written. Later checks rely on the earlier ones."""
    node = NodeFiles(inventory.here)
    if errors := list(secret_findings(node)):
        yield Finding("configuration", " ".join(errors))
    if seen["secret_digest"] not in ("", digest(node["cluster_secret"])):
        yield Finding(
            "other_secret",
            "The node runs with another aether_cluster_secret, and could not join the others after"
            " its next start. Leave out this role: full_restart writes the new secret itself, while"
            " all nodes are stopped.",
        )
    if problem := _lockout(inventory, node, seen):
        yield Finding("key_lockout", problem)


def _lockout(inventory: Inventory, node: NodeFiles, seen: Seen) -> str:
    """The key of the playbooks must work before the next start, and after it."""
    accepted = set(seen["credentials"].get("key_digests", ()))
    wanted = {digest(entry["key"]) for entry in node["api_keys"]}
    if not seen["active"] or accepted == wanted:
        return ""
    if accepted and digest(key_of_playbooks(inventory)) in wanted - accepted:
        return f"The running node does not accept the key of the playbooks yet. {ROTATION}"
    return lockout(inventory, inventory.here, is_rotation=True)
