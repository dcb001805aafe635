# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node of 1.0.0-rc4: its files, and why it does not start (docs/product-rc4.md 2, 3 and 7).

The launcher in its unit chooses the id and the peers of each process (launch_rules.py).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...basics.errors import AetherError
from ...basics.findings import Finding
from ...cluster.data.own_backup import enabled_backup
from ...cluster.members.ids import fresh_number, id_of, name_in
from ...cluster.members.launch_rules import FOUNDERS
from ...cluster.members.live_change import growth_steps
from ...cluster.members.plan import Step
from ...cluster.members.rollback import RollbackStep
from . import startup
from .config_rules import SHORTEST_SECRET, port_findings, secret_findings
from .configuration import OWN, Configuration, Tree, configure, values
from .node import Membership, Setup, tls_files
from .startup import CLOSE_API, Facts

NAME, LABEL = "AETHER_CLUSTER_NAME", re.compile(r"[a-z]([a-z0-9-]{0,61}[a-z0-9])?")
STOP_TIMEOUT = 40  # seconds; the node gives up its own stop after 35
# The unit sets these, and aether.env would override it.
SET_BY_UNIT = ("AETHER_ROLE", "AETHER_ADVERTISE_HOST", "CORE_MAX")
# Section or key of aether_config -> what to use instead.
INSTEAD = {
    **{name: text for name, text in OWN.items() if name not in ("backup", "storage")},
    "management.security_mode": "aether_api_keys",
    "cloud": "no such section: the admission adapter is the node's provider",
    "cluster.genesis_voters": "no such key: the launcher sets it for each start",
}
# With the default of 2, a new copy of a partition fetches before its log is open, and is damaged.
RESHUFFLE = "streaming.reshuffle_concurrency"
ALL_AT_ONCE = 1024
# Variable of aether_extra_env -> what to use instead. Aether shows its variables to every API key.
KEY_VARIABLES = {
    "AETHER_CLUSTER_SECRET": "aether_cluster_secret",
    "AETHER_API_KEYS": "aether_api_keys",
    "AETHER_API_KEY": "aether_api_keys",
}


class Node:
    """See host/config/node.py."""

    UNIT = "aether_service/templates/node-rc4.service.j2"
    SIZES: Sequence[int] = (3, 5, 7, 9)
    RETURNS = True
    HAS_CONFIG = True
    HAS_KEY_FILES = True
    FORMS_IN_TURN = False
    GUARDED_PATH = "/api/v1/cluster/membership"

    def configuration(self, setup: Setup, own: Tree) -> Configuration:
        """One security mode counts for both ports."""
        access, keys = setup["app_access"], setup.has_keys
        mode = {"public": "none", "jwt": "jwt"}.get(access, "api-key") if keys else "none"
        own = {**own, "app-http.security_mode": mode, "cloud.provider": "own-hosts"}
        own = {**own, "cluster.nodes": max(self.SIZES)}  # so a growth changes no file
        if RESHUFFLE not in dict(values(setup.wanted)):
            own = {**own, RESHUFFLE: ALL_AT_ONCE}
        return configure(own, setup.wanted, access, keys, INSTEAD, is_rc4=True)

    def environment(self, setup: Setup, configured: Tree) -> Tree:
        kept = {name: value for name, value in configured.items() if name not in SET_BY_UNIT}
        return {NAME: _cluster_name(setup), **kept}

    def peers(self, step: Step) -> Sequence[str]:
        return step.entries

    def unit_fields(self, setup: Setup, step: Step) -> Mapping[str, object]:
        addresses = dict(entry.split(":")[:2] for entry in step.entries)
        return {
            "address": addresses.get(step.node_id or step.node, ""),
            "most_seats": str(max(self.SIZES)),
            "stop_timeout": str(max(setup["stop_timeout"], STOP_TIMEOUT)),
        }

    def port_arguments(self, setup: Setup) -> list[str]:
        ports = setup["cluster_port"], setup["management_port"]
        return ["--port=%d" % ports[0], "--management-port=%d" % ports[1]]

    def programs(self) -> Mapping[str, str]:
        return {}

    def can_be_asked(self, setup: Setup) -> bool:
        return False

    def findings(self, setup: Setup, members: Membership) -> Iterator[str]:
        yield from self.secret_findings(setup, setup["tls_own_ca"], tls_files(setup))
        yield from _of_access(setup)
        yield from port_findings(setup, setup.nodes)
        yield from _of_names(setup, members.names)
        if backup := enabled_backup(setup.wanted.get("backup"), setup["extra_env"]):
            yield from backup.problems(setup["data_dir"])
        for name in dict(values(setup.wanted)):
            if name.startswith("storage.") and name.endswith("_path"):
                yield (
                    "aether_config: %s would bring the files of a previous process into a new"
                    " cluster. Remove it: each process gets a folder in aether_data_dir." % name
                )

    def secret_findings(self, config: Any, own_ca: str, files: Sequence[str]) -> Iterator[str]:
        if not config["cluster_secret"]:
            yield (
                "aether_cluster_secret is not set, and no node of this version starts without it."
                " Set it, from a vault, to %d characters or more." % SHORTEST_SECRET
            )
        yield from secret_findings(config, own_ca, files)

    def check_start(self, start: Facts, wanted: Facts) -> list[Finding]:
        return startup.check_start(start, wanted)

    def once_more(self, steps: Sequence[RollbackStep], used: Iterable[str]) -> list[RollbackStep]:
        """Give the steps fresh ids. Three members found the cluster, and the others join it.

        Without launchers none can join, so all are founders.
        """
        size = max([size for size in self.SIZES if size <= len(steps)], default=0)
        if not size:
            text = "A cluster needs %d members, and only %d can start."
            raise AetherError("no_way_back", text % (self.SIZES[0], len(steps)))
        steps = steps[:size]
        founding = FOUNDERS if all(step.has_launcher for step in steps) else size
        names = [step.node for step in steps[:founding]]
        sockets = dict(entry.split(":", 1) for step in steps for entry in step.entries)
        number = fresh_number(used, names)
        ids = [id_of(name, number) for name in names]
        entries = ["%s:%s" % (node_id, sockets[name]) for node_id, name in zip(ids, names)]
        founders = [
            replace(
                step,
                node_id=node_id,
                earlier=tuple(names[: names.index(step.node)]),
                peers=tuple(names),
                seats=founding,
                entries=tuple(entries),
                count=size,
                identity={"node_id": node_id, "peers": entries},
            )
            for step, node_id in zip(steps, ids)
        ]
        joins = growth_steps([step.node for step in steps[founding:]], names, founding)
        joiners = [
            replace(
                step,
                action=join.action,
                peers=join.peers,
                earlier=(),
                seats=join.seats,
                awaits_partner=join.awaits_partner,
                count=size,
            )
            for step, join in zip(steps[founding:], joins)
        ]
        return [*founders, *joiners]


def _cluster_name(setup: Setup) -> str:
    """The name of a group often has a '_', which the product refuses."""
    of_group = setup["group"].lower().replace("_", "-")
    return str(setup["extra_env"].get(NAME) or setup["cluster_name"] or of_group)


def _of_access(setup: Setup) -> Iterator[str]:
    if setup["app_access"] == "public" and setup.has_keys:
        yield f"aether_app_access: public would open the management API, too. {CLOSE_API}"
    for name in setup["extra_env"]:
        if instead := KEY_VARIABLES.get(name.removesuffix("_FILE")):
            yield (
                f"aether_extra_env has {name}, but the node gets its secret and its keys as files,"
                f" which no API key can read. Use {instead}."
            )


def _of_names(setup: Setup, names: Sequence[str]) -> Iterator[str]:
    if not LABEL.fullmatch(_cluster_name(setup)):
        yield (
            "The cluster's name is '%s', which 1.0.0-rc4 refuses. Set aether_cluster_name to at"
            " most 63 lower-case letters, digits and '-', with a letter first and no '-' last."
            % _cluster_name(setup)
        )
    for name in names:
        if name_in(name) != name and name_in(name) in names:
            yield (
                "The member %s has a name that a process of %s may get as its id. Set another"
                " aether_node_id for one of them." % (name, name_in(name))
            )
