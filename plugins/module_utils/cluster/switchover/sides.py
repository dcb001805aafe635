# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is known about the two clusters of a switchover, and what the operator asks for."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ...basics.standby import ACTIVE, Standby

Fingerprint = Mapping[str, str]  # name of a part -> its checksum
INSTANCES = "instances of"


def changes(before: Fingerprint, now: Fingerprint, with_counts: bool = True) -> list[str]:
    """Name the parts that differ. The autoscaler may change counts at any time."""
    names = [name for name in sorted({*before, *now}) if before.get(name) != now.get(name)]
    return [name for name in names if with_counts or not name.startswith(INSTANCES)]


@dataclass(frozen=True)
class Proof:
    """The states and the settings with which a target has passed its checks."""

    source: Fingerprint
    target: Fingerprint
    settings: Fingerprint


@dataclass(frozen=True)
class SideHost:
    # From the inventory
    name: str
    address: str = ""
    heap_mb: int = 0
    claims: Mapping[str, str] = field(default_factory=dict)  # port, service or path -> variable
    has_keeper: bool = True
    has_hooks: bool = False
    has_jar: bool = True
    backups: frozenset[str] = frozenset()  # the repositories of [backup]
    # From the host
    is_reached: bool = True
    note: Standby = field(default_factory=Standby)
    proof: Proof | None = None
    runs: bool = False
    is_installed: bool = False
    unsupported: str = ""  # the refusal of its Aether version
    foreign: Sequence[str] = ()
    has_saved_applications: bool = False
    busy_ports: Sequence[int] = ()
    memory_mb: int = 0
    available_mb: int = 0


@dataclass(frozen=True)
class Survey:
    """What the members of one side and their keepers say."""

    no_majority: str = ""  # why there is none
    is_complete: bool = False
    strangers: Sequence[str] = ()  # sentences about nodes that the group lacks
    applications: Sequence[str] = ()
    counts: Mapping[str, int] = field(default_factory=dict)
    declared: Mapping[str, int] = field(default_factory=dict)  # the counts in the blueprints
    state: Fingerprint = field(default_factory=dict)
    balancers: Mapping[str, float] = field(default_factory=dict)  # name -> seconds between checks
    unfit_keepers: Sequence[str] = ()  # running members whose keeper is silent or too old
    data: Sequence[str] = ()  # its keyspaces, streams and topics
    open_routes: Sequence[str] | None = None  # without API keys: those that keys would close


@dataclass(frozen=True)
class Side:
    group: str
    hosts: Sequence[SideHost]
    survey: Survey

    @property
    def notes(self) -> list[Standby]:
        """Those of the hosts that are not simply active."""
        return [host.note for host in self.hosts if host.note.phase != ACTIVE]

    @property
    def phases(self) -> set[str]:
        """There are several after an interruption. An idle host without a note has none."""
        return {host.note.phase for host in self.hosts if host.runs or host.note.phase != ACTIVE}

    @property
    def runs(self) -> bool:
        return any(host.runs for host in self.hosts)

    @property
    def has_hooks(self) -> bool:
        return all(host.has_hooks for host in self.hosts)

    @property
    def proof(self) -> Proof | None:
        return next((host.proof for host in self.hosts if host.proof), None)

    @property
    def unreachable(self) -> list[str]:
        return [host.name for host in self.hosts if not host.is_reached]


@dataclass(frozen=True)
class Request:
    blueprint: str = ""  # checksum of aether_blueprint
    settings: Fingerprint = field(default_factory=dict)  # what the target is built with
    stop_before_switch: bool = False
    keep_source: bool = False
    rollback: bool = False


@dataclass(frozen=True)
class Expected:
    """What the stages after the plan require of one side."""

    group: str = ""
    # If false, a majority is enough: a cluster that takes its traffic back may lack a member.
    all_members: bool = False
    has_applications: bool = False
    slices: Sequence[str] = ()
    state: Fingerprint = field(default_factory=dict)
    balancers: Mapping[str, float] = field(default_factory=dict)  # name -> seconds between checks
    has_hooks: bool = False
