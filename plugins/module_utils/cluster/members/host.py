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
from .ids import name_in_unit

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
    has_keys: bool = False
    readable_passwords: Sequence[str] = ()  # settings that Aether shows to callers below ADMIN
    environment: Sequence[str] = ()
    ports: Mapping[str, int] = field(default_factory=dict)
    user: str = ""
    group: str = ""
    repositories: Sequence[str] = ()


@dataclass(frozen=True)
class Settings:
    """What else the inventory asks of the host, and of its step."""

    management_port: int = 0
    own_names: Sequence[str] = ()  # as in host/installed/identity.py
    wanted_release: str = ""  # the first digits of the checksum of the inventory's JAR
    wanted_jar: Data = field(default_factory=dict)  # which Aether that is
    installed: bool = False  # aether_release: the host must have that JAR already
    graceful: bool = False
    checks_application: bool = False  # it has aether_check_path
    watches_balancer: bool = False  # its step reads the keepers' records of health checks
    keeps_states: bool = True  # aether_keeper; without it, saved states are only leftovers
    keeper_port: int = 0
    has_hooks: bool = False
    has_own_backup: bool = False  # the section [backup] is enabled
    restores_data: bool = True  # a new cluster can get entities, streams and topics
    runs_tasks_first: bool = False  # the user's tasks may change the host before its node starts
    accepted: Sequence[str] = ()  # aether_preflight_accept
    maintenance: str | None = None  # what rolling_reboot does here


@dataclass(frozen=True)
class Problems:
    """What is wrong with the host's variables."""

    errors: Sequence[str] = ()  # why its node cannot have them
    check_problem: str = ""  # why its step cannot use aether_check_path or its headers
    lockout: str = ""  # why the new API keys would lock somebody out
    filter_problem: str = ""  # for status: one of FILTER_PROBLEMS


@dataclass(frozen=True)
class Services:
    """The services that were found on the host."""

    installed_id: str = ""  # the member whose unit is there
    has_keeper: bool = False
    keeper_answers_locally: bool = False


@dataclass(frozen=True)
class Host:
    # What the inventory asks for
    id: str = ""
    host: str = ""  # its name in the inventory
    cluster: str = "aether"  # the name under which its keeper saves states
    endpoint: str = ""  # ID=URL
    peer: str = ""  # ID:ADDRESS:PORT
    socket: str = ""  # ADDRESS:PORT
    in_play: bool = False
    wanted: WantedNode = field(default_factory=WantedNode)
    settings: Settings = field(default_factory=Settings)
    problems: Problems = field(default_factory=Problems)
    # What was observed
    is_reached: bool = False
    is_compared: bool = False  # only root sees all that counts
    not_seen: str = ""  # why it is not compared
    state: HostState = field(default_factory=HostState)
    services: Services = field(default_factory=Services)

    @property
    def wants_tls(self) -> bool:
        return "=https:" in self.endpoint

    @property
    def listed_names(self) -> list[str]:
        """The members in the peer list of its unit."""
        return [name_in_unit(peer, self.state.lacks_adapter) for peer in self.state.peers]

    @property
    def listed_ids(self) -> list[str]:
        """The processes in that list. A launcher's list has none."""
        return [peer.partition(":")[0] for peer in self.state.peers if self.state.lacks_adapter]

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Host:
        """Read an element of the option ``hosts``, as plugin_utils/hosts/facts.py fills it."""
        seen = data.get("seen") or {}
        state = HostState(**fields_in(HostState, seen))
        is_root = all(obstacle["code"] != "not_root" for obstacle in state.obstacles)
        known = fields_in(cls, data)
        known.update(
            wanted=WantedNode(**fields_in(WantedNode, data.get("wanted") or {})),
            settings=Settings(**fields_in(Settings, data)),
            problems=Problems(**fields_in(Problems, data)),
            is_reached=bool(seen),
            is_compared="foreign" in seen and is_root,
            state=state,
            services=Services(**fields_in(Services, data)),
        )
        return cls(**known)


def read_hosts(option: Iterable[Mapping[str, Any]]) -> list[Host]:
    return [Host.from_data(data) for data in option]


def fields_in(kind: type, data: Mapping[str, Any]) -> Data:
    """Pick the values of ``data`` for which the dataclass has a field."""
    return {f.name: data[f.name] for f in fields(kind) if data.get(f.name) is not None}
