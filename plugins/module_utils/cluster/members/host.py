# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host of the cluster as the planner gets it: what the inventory wants, and what is there."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import Any

from ...basics.errors import Data
from ...basics.host_state import HostState

FILTER_MISSING = "missing"
FILTER_OUTDATED = "outdated"
FILTER_NOT_COMPARED = "not_compared"
FILTER_UNWANTED = "unwanted"
FILTER_PROBLEMS = {
    FILTER_MISSING: (
        "the packet filter is missing or was changed, so strangers may reach the management port"
        " and the cluster ports."
    ),
    FILTER_OUTDATED: "the packet filter admits other addresses than the inventory says.",
    FILTER_NOT_COMPARED: (
        "the packet filter was not compared, because one of its variables cannot be used."
    ),
    FILTER_UNWANTED: "the host has a packet filter, although aether_firewall is false.",
}


@dataclass(frozen=True)
class WantedNode:
    """What the inventory makes of a running node. Empty fields are not compared."""

    arguments: Sequence[str] = ()
    digests: Mapping[str, str] = field(default_factory=dict)
    unit_digests: Mapping[str, str] = field(default_factory=dict)
    setting_digests: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    permissions: Mapping[str, str] = field(default_factory=dict)
    secret_digest: str = ""
    unread_certificates: str = ""  # why ``digests`` lacks them
    has_keys: bool = False
    readable_passwords: Sequence[str] = ()  # settings that Aether shows to callers below ADMIN
    environment: Sequence[str] = ()
    enabled: bool = True
    ports: Mapping[str, int] = field(default_factory=dict)
    user: str = ""
    group: str = ""
    repositories: Sequence[str] = ()


@dataclass(frozen=True)
class Host:
    id: str = ""
    host: str = ""  # its name in the inventory
    cluster: str = "aether"  # the name under which its keeper saves states
    endpoint: str = ""  # ID=URL
    peer: str = ""  # ID:ADDRESS:PORT
    socket: str = ""  # ADDRESS:PORT
    management_port: int = 0
    in_play: bool = False
    retired: bool = False  # a removed node that stays in the peer lists

    state: HostState = field(default_factory=HostState)
    is_reached: bool = False
    is_compared: bool = False  # only root sees all that counts
    not_seen: str = ""  # why it is not compared
    installed_id: str = ""  # the member whose unit is there
    own_names: Sequence[str] = ()  # as in host/installed/identity.py
    adoption: Data | None = None  # its node, if that was installed by hand

    wanted: WantedNode = field(default_factory=WantedNode)
    wanted_release: str = ""  # the first digits of the checksum of the inventory's JAR
    wanted_jar: Data = field(default_factory=dict)  # which Aether that is
    wanted_generation: str = ""
    installed: bool = False  # aether_release: the host must have that JAR already
    is_public: bool = False  # aether_app_access: public, with API keys
    graceful: bool = False
    must_drain: bool = False  # its step fails if the drain is refused
    makes_room: bool = False  # for that drain
    tries_drain: bool = False  # aether_drain asks for one, and lets it fail
    checks_application: bool = False  # it has aether_check_path
    drain_allow: Sequence[str] = ()
    watches_balancer: bool = False  # its step reads the keepers' records of health checks
    check_problem: str = ""  # why its step cannot use aether_check_path or its headers
    keeps_states: bool = True  # aether_keeper; without it, saved states are only leftovers
    has_keeper: bool = False
    keeper_answers_locally: bool = False
    keeper_port: int = 0
    has_hooks: bool = False
    runs_tasks_first: bool = False  # the user's tasks may change the host before its node starts
    accepted: Sequence[str] = ()  # aether_preflight_accept
    maintenance: str | None = None  # what rolling_reboot does here
    errors: Sequence[str] = ()  # about wrong variables
    lockout: str = ""  # why the new API keys would lock somebody out
    filter_problem: str = ""  # for status: one of FILTER_PROBLEMS
    certificate_problem: str = ""  # why its node must not start with the inventory's files

    @property
    def wants_tls(self) -> bool:
        return "=https:" in self.endpoint

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Host:
        """``data``: an element of the option ``hosts``, as plugin_utils/hosts/facts.py fills it."""
        seen = data.get("seen") or {}
        state = HostState(**fields_in(HostState, seen))
        is_root = all(obstacle["code"] != "not_root" for obstacle in state.obstacles)
        known = fields_in(cls, data)
        known.update(
            state=state,
            is_reached=bool(seen),
            is_compared="foreign" in seen and is_root,
            wanted=WantedNode(**fields_in(WantedNode, data.get("wanted") or {})),
        )
        return cls(**known)


def read_hosts(option: Iterable[Mapping[str, Any]]) -> list[Host]:
    return [Host.from_data(data) for data in option]


def fields_in(kind: type, data: Mapping[str, Any]) -> Data:
    """Pick the values of ``data`` for which the dataclass has a field."""
    return {f.name: data[f.name] for f in fields(kind) if data.get(f.name) is not None}
