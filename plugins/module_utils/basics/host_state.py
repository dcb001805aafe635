# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What one visit finds on a host: aether_host_info returns it, and documents each field."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .errors import Data


@dataclass(frozen=True)
class HostState:
    """The defaults are those of a host with nothing on it."""

    # The system
    java: str = ""
    java_version: int = 0
    python: str = ""
    user_exists: bool = False
    group_exists: bool = False
    makes_group: bool = False
    default_group: str = "aether"
    boot_id: str = ""
    machine: Data = field(default_factory=dict)
    paths: Mapping[str, str] = field(default_factory=dict)
    obstacles: Sequence[Mapping[str, str]] = ()
    shared_folders: Sequence[str] = ()
    left_behind: Sequence[str] = ()
    other_nodes: Sequence[str] = ()
    ports_of_others: Mapping[str, Sequence[int]] = field(default_factory=dict)
    unprivileged_port_start: int = 0
    firewall: Data = field(default_factory=dict)
    # The installed JARs
    release: str = ""
    releases: Sequence[str] = ()
    removable: Sequence[str] = ()
    jar_releases: Mapping[str, Data] = field(default_factory=dict)
    slice_jars: Mapping[str, Any] = field(default_factory=dict)
    # The unit and the configuration
    active: bool = False
    enabled: bool = False
    masked: Sequence[str] = ()
    keeper_disabled: bool = False
    fenced: bool = False
    reload_needed: bool = False
    has_secrets: bool = False
    node_id: str = ""
    peers: Sequence[str] = ()
    repositories: Sequence[str] = ()
    configured_ports: Mapping[str, int] = field(default_factory=dict)
    foreign: Sequence[str] = ()
    drop_ins: Sequence[Data] = ()
    digests: Mapping[str, str] = field(default_factory=dict)
    unit_digests: Mapping[str, str] = field(default_factory=dict)
    setting_digests: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    permissions: Mapping[str, str] = field(default_factory=dict)
    # The process
    hangs: bool = False
    crashes: Data = field(default_factory=dict)
    command: Sequence[str] = ()
    running_jar: str = ""
    secret_digest: str = ""
    credentials: Data = field(default_factory=dict)
    changed_since_start: Sequence[str] = ()
    # What earlier runs have left
    stale_lock: Data = field(default_factory=dict)
    has_drains: bool = False
    drains: Sequence[str] = ()
    has_states: bool = False
    saved_states: Data = field(default_factory=dict)
    state_reports: Mapping[str, str] = field(default_factory=dict)
    keeper_collection: str = ""
    standby: Mapping[str, str] = field(default_factory=dict)
    last_id: str = ""
    full_restart: str = ""
    interrupted_run: Data = field(default_factory=dict)
    restart_since: str = ""
    unfinished_step: str = ""
    maintained_at: str = ""

    @property
    def current_jar(self) -> Data:
        """Which Aether the node starts with next. Empty if that is unknown."""
        return self.jar_releases.get("current") or {}
