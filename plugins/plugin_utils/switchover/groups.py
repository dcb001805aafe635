# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The two clusters of a switchover in the inventory, and what is wrong with the command."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ...module_utils.basics.checksums import checksum_of
from ...module_utils.cluster.data.own_backup import repositories
from ...module_utils.cluster.switchover.checks import collisions
from ...module_utils.cluster.switchover.sides import Request, SideHost
from ...module_utils.host.system.ports import GOSSIP_OFFSET
from ...module_utils.saving.fingerprint import checksum
from ..inventory.backup_option import backup_of
from ..inventory.cluster import Inventory, member_of
from ..inventory.cluster_group import GROUP, given_by_command
from ..inventory.controller_files import HOOKS
from ..inventory.instance import GREEN
from ..inventory.variables import HostVariables, of_role, value_of

# If one of them changes while the target waits in standby, it is built again. The hosts have a
# checksum of each, so the list is fixed: a newer setting counts once it differs from its default.
BUILT_WITH = (
    *GREEN,
    *("aether_api_keys", "aether_app_access", "aether_cluster_secret", "aether_config"),
    *("aether_environment", "aether_extra_env", "aether_gc", "aether_heap", "aether_host_config"),
    *("aether_jar_sha256", "aether_java", "aether_java_options", "aether_keeper"),
    *("aether_overrides", "aether_release", "aether_repositories", "aether_tls", "aether_user"),
)
NO_REASON_TO_REBUILD = (
    "aether_firewall",
    "aether_management_from",
    "aether_node_id",  # the peers have it
    "aether_stop_timeout",
    "aether_user_group",
)
# With -e they would reach the plays that a switchover composes, for both clusters.
NOT_FOR_SWITCHOVER = (
    "aether_group",
    "aether_instance",
    "aether_state_path",
    "aether_state_host",
    "aether_state_discard",
)


class Groups:
    """``source``, ``target``: the names of the inventory groups."""

    def __init__(self, inventory: Inventory):
        self.inventory = inventory
        self.source: str = inventory.variable("aether_from") or ""
        self.target: str = inventory.variable("aether_to") or ""

    def hosts(self, group: str) -> list[str]:
        return list(self.inventory.groups.get(group, ()))

    def nodes(self, group: str) -> list[HostVariables]:
        return [self.inventory.variables_of(host) for host in self.hosts(group)]

    def option(self, name: str) -> Any:
        """Read a variable of the task. The plan runs on a host of the target."""
        return value_of(name, self.inventory.here)

    def wrong_names(self) -> Iterator[str]:
        """Say why these are not two clusters. Only the first sentence is reliable."""
        if not (self.source and self.target):
            yield "Name both clusters: -e aether_from=GROUP -e aether_to=GROUP."
        for name, group in (("aether_from", self.source), ("aether_to", self.target)):
            if not self.hosts(group):
                yield f"{name} is {group}, but the inventory has no hosts in such a group."
        if self.source == self.target:
            yield f"aether_from and aether_to are both {self.source}. Name two groups."
        for name in filter(given_by_command, NOT_FOR_SWITCHOVER):
            yield f"-e {name} does not fit a switchover, which covers two clusters. Leave it out."
        for host in self.hosts(self.target):
            if host in self.hosts(self.source):
                yield (
                    f"{host} is in both {self.source} and {self.target}. Give a shared machine a"
                    " name of its own in each group, with the same ansible_host."
                )
        for group in (self.source, self.target):
            for node in self.nodes(group):
                own = node.get("aether_group")
                if own and own != group:
                    yield f"{node.host} is in {group}, but its aether_group is {own}."
                if node.host not in self.inventory.play_hosts():
                    yield "A switchover needs every host of both clusters. Run it without --limit."

    def wrong_settings(self) -> Iterator[str]:
        """Say what does not fit together. Each variable alone has been checked before."""
        source, target = self.nodes(self.source), self.nodes(self.target)
        yield from collisions([*map(side_host, source)], [*map(side_host, target)])
        for node in (*source, *target):
            for name in HOOKS:
                path = node.get(name)
                if path and not os.path.isfile(os.path.expanduser(path)):
                    yield f"The controller has no file {path}. Correct {name}."
        if self.option("aether_observe_seconds") < 0:
            yield "aether_observe_seconds is negative. Use 0 or more."
        if self.option("aether_rollback"):
            if given_by_command("aether_blueprint"):
                yield "A rollback deploys nothing. Leave out aether_blueprint."
            if self.option("aether_stop_before_switch"):
                yield "A rollback builds nothing to test. Leave out aether_stop_before_switch."

    def missing_variables(self) -> Iterator[Mapping[str, str]]:
        """Give each host what it has in a play of its own cluster."""
        for group in (self.source, self.target):
            for node in self.nodes(group):
                if node.get("aether_group"):
                    continue
                if group != GROUP:
                    yield {"host": node.host, "name": "aether_group", "value": group}
                elif not node.get("aether_cluster_name"):
                    yield {"host": node.host, "name": "aether_cluster_name", "value": "aether"}

    def request(self) -> Request:
        is_rollback = self.option("aether_rollback")
        path = self.option("aether_blueprint")
        blueprint = "" if is_rollback else _file_checksum(path)
        return Request(
            blueprint=blueprint,
            settings={} if is_rollback else {**self._settings(), "aether_blueprint": blueprint},
            stop_before_switch=self.option("aether_stop_before_switch"),
            keep_source=self.option("aether_keep_source"),
            rollback=is_rollback,
        )

    def _settings(self) -> dict[str, str]:
        nodes = self.nodes(self.target)
        values = {name: [value_of(name, node) for node in nodes] for name in BUILT_WITH}
        for name in of_role("aether_service").keys() - {*BUILT_WITH, *NO_REASON_TO_REBUILD}:
            of_nodes = [value_of(name, node) for node in nodes]
            if any(value != value_of(name, {}) for value in of_nodes):
                values[name] = of_nodes
        if counts := value_of("aether_slice_instances", nodes[0]):  # older proofs lack this part
            values["aether_slice_instances"] = [counts]
        values["hosts"] = [member_of(node)["peer"] for node in nodes]
        values["aether_jar"] = [_file_checksum(value_of("aether_jar", nodes[0]))]
        return {
            name: checksum(json.dumps(value, sort_keys=True, default=str))
            for name, value in values.items()
        }


def side_host(node: HostVariables) -> SideHost:
    """Describe a host as far as the inventory knows it."""
    has_keeper = value_of("aether_keeper", node)
    names = [name for name in GREEN if has_keeper or not name.startswith("aether_keeper_")]
    claims = {os.path.normpath(str(value_of(name, node))): name for name in names}
    gossip_port = value_of("aether_cluster_port", node) + GOSSIP_OFFSET
    claims[str(gossip_port)] = "aether_cluster_port"
    heap = value_of("aether_heap", node)
    address = member_of(node)["address"]
    return SideHost(
        name=node.host,
        address=address,
        heap_mb=int(heap[:-1]) * (1024 if heap.endswith("g") else 1),
        claims=claims,
        has_keeper=has_keeper,
        has_hooks=all(node.get(name) for name in HOOKS),
        has_jar=any(node.get(name) for name in ("aether_jar", "aether_jar_url", "aether_release")),
        backups=repositories(backup_of(node), address),
    )


def _file_checksum(path: str) -> str:
    """The name stands for a file that is not here: the play that needs it says what is wrong."""
    if not path:
        return ""
    try:
        return checksum_of(Path(path).expanduser(), "sha256")[:16]
    except OSError:
        return checksum(path)
