# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What one visit finds on a host: the result of _aether_host_info."""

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
    python: str = ""  # for the collection's programs
    lacks_git: bool = False  # and the node needs it
    user_exists: bool = False
    group_exists: bool = False
    makes_group: bool = False  # useradd would also create a group of the user's name
    default_group: str = "aether"
    boot_id: str = ""  # equal for two hosts only if they are one running system
    machine: Data = field(default_factory=dict)  # cores, memory, load and free disk
    paths: Mapping[str, str] = field(default_factory=dict)  # kind, owner, mode and sha256 of each
    obstacles: Sequence[Mapping[str, str]] = ()  # to writing the files: code and message
    shared_folders: Sequence[str] = ()  # they have files of others, and stay as they are
    left_behind: Sequence[Sequence[str]] = ()  # (variable, sentence) about changed folders or user
    other_nodes: Sequence[str] = ()  # the running services of other clusters
    ports_of_others: Mapping[str, Sequence[int]] = field(default_factory=dict)
    unprivileged_port_start: int = 0
    firewall: Data = field(default_factory=dict)
    # The installed JARs
    release: str = ""
    releases: Sequence[str] = ()
    removable: Sequence[str] = ()  # builds beyond keep_releases
    jar_releases: Mapping[str, Data] = field(default_factory=dict)
    slice_jars: Mapping[str, Any] = field(default_factory=dict)
    # The unit and the configuration
    active: bool = False
    enabled: bool = False
    masked: Sequence[str] = ()
    keeper_disabled: bool = False
    fenced: bool = False  # replaced by a node on another host, so it must not start
    has_secrets: bool = False
    node_id: str = ""
    peers: Sequence[str] = ()  # of the unit, which count from the next start
    repositories: Sequence[str] = ()
    configured_ports: Mapping[str, int] = field(default_factory=dict)
    has_launcher: bool = False  # then ``peers`` is its list of members
    lacks_adapter: bool = False  # a node of rc4 that release 0.15.0 has installed
    members: Sequence[str] = ()  # the lines of the launcher's list
    adapters: Mapping[str, str] = field(default_factory=dict)  # by release, a digest of the source
    foreign: Sequence[str] = ()  # a unit or configuration that the collection has not written
    drop_ins: Sequence[Data] = ()
    digests: Mapping[str, str] = field(default_factory=dict)
    unit_digests: Mapping[str, str] = field(default_factory=dict)
    setting_digests: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    permissions: Mapping[str, str] = field(default_factory=dict)
    # The process
    hangs: bool = False  # it runs, and stays silent for 2 s on its own host
    crashes: Data = field(default_factory=dict)  # recent restarts by systemd
    command: Sequence[str] = ()  # without secrets
    running_jar: str = ""
    secret_digest: str = ""
    is_plain: bool | None = None  # its aether.toml switches TLS off; None without that setting
    credentials: Data = field(default_factory=dict)  # what the node has started with
    changed_since_start: Sequence[str] = ()
    # What earlier runs have left
    stale_lock: Data = field(default_factory=dict)  # of a run that has died
    has_states: bool = False
    saved_states: Data = field(default_factory=dict)
    state_reports: Mapping[str, str] = field(default_factory=dict)
    keeper_collection: str = ""  # the version that has installed the keeper
    standby: Mapping[str, str] = field(default_factory=dict)  # its phase in a switchover
    last_id: str = ""  # on rc4, where an id never starts twice
    has_had_seat: bool = False  # since a playbook last started its node
    full_restart: str = ""  # the state that an unfinished one has saved
    interrupted_run: Data = field(default_factory=dict)  # its playbook and options
    restart_since: str = ""  # the start of a restart that aether_window has paused
    unfinished_step: str = ""  # such as "reboot after-hook"
    maintained_at: str = ""  # the start of the last successful rolling_reboot

    @property
    def current_jar(self) -> Data:
        """Which Aether the node starts with next. Empty if that is unknown."""
        return self.jar_releases.get("current") or {}
